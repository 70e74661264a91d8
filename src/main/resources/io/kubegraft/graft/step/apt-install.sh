# shellcheck shell=sh disable=SC2046,SC2086
# apt_install ARGUMENT…: `apt-get install` without questions, also after an installation that was cut off.
apt_install() (
  # Ubuntu's needrestart would restart every service that uses an old library, and the host may be in service.
  export DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1
  # A configuration file that is there stays: dpkg would ask about it, and fail without an answer.
  get() {
    apt-get install -y -q --no-install-recommends \
      -o Dpkg::Options::=--refuse-confnew -o Dpkg::Options::=--force-confold "$@"
  }
  finish() { get --fix-broken --no-remove "$@"; }
  states() { dpkg-query -W -f '${Status} ${binary:Package}=${Version}\n'; }

  # apt refuses to work before this.
  dpkg --refuse-confnew --force-confold --configure -a
  # apt calls a half-unpacked package "the newest version". In an upgrade dpkg still names the old one, which may be gone.
  half=$(states | sed -n 's/^install reinstreq .* \(.*=.\)/\1/p')
  [ -z "$half" ] || finish --reinstall $half || finish --reinstall $(echo "$half" | sed 's/=.*//')
  # What an unpacked package lacks is among the arguments, or apt finds it: but only when it is given no names.
  if states | grep -q ' ok unpacked '; then finish "$@" || finish; fi
  get "$@"
)

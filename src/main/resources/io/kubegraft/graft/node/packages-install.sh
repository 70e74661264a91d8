# shellcheck shell=sh disable=SC2086
# Installs packages: $names, with versions as $deb and as $rpm. None has a space. The caller gives `with_proxy`.
: "${names?}" "${deb?}" "${rpm?}"
set -f
exec >&2
# What it could have instead is said where it can't have these.
packages() {
  if command -v apt-get >/dev/null 2>&1; then
    export DEBIAN_FRONTEND=noninteractive
    # An installation that was cut off goes on first: apt refuses everything else.
    dpkg --configure -a
    apt-get update -q && apt-get install -y -q --no-install-recommends --allow-change-held-packages \
      --allow-downgrades $deb && return
    apt-cache madison $names | head -n 8
  elif command -v dnf >/dev/null 2>&1; then
    # Kubernetes' repository excludes the kubelet. dnf 4 says "all" for what dnf 5 calls "*".
    dnf install -y -q --setopt='disable_excludes=all,*' $rpm && return
    dnf list -q --showduplicates $names | tail -n 8
  elif command -v zypper >/dev/null 2>&1; then
    zypper --non-interactive install --oldpackage $deb && return
    zypper --non-interactive search -s --match-exact $names | tail -n 8
  elif command -v yum >/dev/null 2>&1; then
    yum install -y -q --disableexcludes=all $rpm && return
    yum list -q --showduplicates $names | tail -n 8
  else
    echo "none of apt-get, dnf, zypper and yum is installed"
  fi
  return 1
}
with_proxy packages

# shellcheck shell=sh disable=SC2086
# Installs packages: $names, with versions as $deb and as $rpm. None has a space. The caller gives `with_proxy`.
: "${names?}" "${deb?}" "${rpm?}" "${held?}"
. ../step/apt-install.sh
set -f
exec >&2
# The lock of an earlier version would hide the one that is wanted. The caller locks $held again. It fails if there is none.
unlock() { [ -z "$held" ] || "$1" -q versionlock delete $held >/dev/null 2>&1 || :; }
# What it could have instead is said where it can't have these.
packages() {
  if command -v apt-get >/dev/null 2>&1; then
    # It fails for one dead repository, though the others have what is wanted.
    apt-get update -q
    apt_install --allow-change-held-packages --allow-downgrades $deb && return
    apt-cache madison $names | head -n 8
  elif command -v dnf >/dev/null 2>&1; then
    unlock dnf
    # Kubernetes' repository excludes the kubelet. dnf 4 says "all" for what dnf 5 calls "*".
    dnf install -y -q --setopt='disable_excludes=all,*' --setopt='*.skip_if_unavailable=1' $rpm && return
    dnf list -q --showduplicates $names | tail -n 8
  elif command -v zypper >/dev/null 2>&1; then
    # 106: it has installed them, and skipped a repository.
    { zypper --non-interactive install --oldpackage $deb || [ $? = 106 ]; } && return
    zypper --non-interactive search -s --match-exact $names | tail -n 8
  elif command -v yum >/dev/null 2>&1; then
    unlock yum
    yum install -y -q --disableexcludes=all --setopt='*.skip_if_unavailable=1' $rpm && return
    yum list -q --showduplicates $names | tail -n 8
  else
    echo "none of apt-get, dnf, zypper and yum is installed"
  fi
  return 1
}
with_proxy packages

# shellcheck shell=sh
# What a host's package managers know. A Debian host may have the program rpm, and no database of it.

has_dpkg() { [ -s /var/lib/dpkg/status ] && command -v dpkg-query >/dev/null 2>&1; }

has_rpm() {
  { [ -d /var/lib/rpm/ ] || [ -d /usr/lib/sysimage/rpm ]; } && command -v rpm >/dev/null 2>&1
}

# installed NAME…: prints `package NAME` for each that is installed.
installed() {
  [ $# -gt 0 ] || return 0
  if has_dpkg; then
    dpkg-query -W -f '${db:Status-Status} ${Package}\n' "$@" 2>/dev/null | sed -n 's/^installed /package /p'
  fi
  if has_rpm; then
    # Another package may stand for it: curl-minimal for curl.
    provided=$(rpm -q --whatprovides --qf 'found\n' "$@" 2>/dev/null | tr '\n' ';')
    for package; do
      case $provided in
        *"no package provides $package;"*) ;;
        *'found;'*) echo "package $package" ;;
      esac
    done
  fi
}

# Whether any repository is configured; whether it answers shows only when it is asked.
has_repository() {
  grep -qsE '^[[:space:]]*(deb[[:space:]]|Types:)' \
    /etc/apt/sources.list /etc/apt/sources.list.d/*.list /etc/apt/sources.list.d/*.sources ||
    grep -qs '^\[' /etc/yum.repos.d/*.repo /etc/distro.repos.d/*.repo /etc/zypp/repos.d/*.repo \
      /etc/zypp/services.d/*.service
}

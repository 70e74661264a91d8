# shellcheck shell=sh
# Reads paths of files, and prints which packages they are from: `owns NAME PATH`. Where /lib leads to /usr/lib, a package
# may spell a path differently. The package database is asked once for all of them.
owners() {
  while read -r f; do
    if [ ! -f "$f" ] || [ -L "$f" ]; then continue; fi
    echo "$f"
    case $f in
      /usr/lib/*) echo "${f#/usr}" ;;
      /lib/* | /bin/* | /sbin/*) echo "/usr$f" ;;
    esac
  done | if command -v dpkg-query >/dev/null 2>&1; then
    xargs dpkg-query -S 2>/dev/null | sed -n 's/^\([^:, ]*\)[^/]*: \(\/.*\)$/owns \1 \2/p'
  elif command -v rpm >/dev/null 2>&1; then
    while read -r f; do
      name=$(rpm -qf --qf '%{NAME}\n' "$f" 2>/dev/null) && echo "owns $name $f"
    done
  else
    cat >/dev/null
  fi
}
# For each package that `owners` names, on standard input: `owned NAME VERSION held|free`.
versions() {
  if command -v dpkg-query >/dev/null 2>&1; then
    held=$(apt-mark showhold 2>/dev/null)
  else
    held=$(cat /etc/dnf/plugins/versionlock.list /etc/yum/pluginconf.d/versionlock.list 2>/dev/null |
      sed -n 's/^\([0-9]*:\)\{0,1\}\(.*\)-[^-]*-[^-]*$/\2/p')
  fi
  sed -n 's/^owns \([^ ]*\) .*/\1/p' | sort -u | while read -r name; do
    if command -v dpkg-query >/dev/null 2>&1; then
      version=$(dpkg-query -W -f '${Version}' "$name" 2>/dev/null)
    else
      version=$(rpm -q --qf '%{VERSION}-%{RELEASE}' "$name" 2>/dev/null)
    fi
    state=free
    ! echo "$held" | grep -qxF "$name" || state=held
    echo "owned $name $version $state"
  done
}

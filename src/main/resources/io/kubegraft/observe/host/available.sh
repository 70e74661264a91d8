# shellcheck shell=sh
# Which of the packages NAME=VERSION ($1…) this host has, or its package manager knows how to get. Nothing is downloaded
# and no list brought up to date.
for p; do
  name=${p%%=*}
  version=${p#*=}
  if command -v apt-cache >/dev/null 2>&1; then
    [ "$(dpkg-query -W -f '${db:Status-Status} ${Version}' "$name" 2>/dev/null)" = "installed $version" ] ||
      apt-cache madison "$name" 2>/dev/null | cut -d '|' -f 2 | tr -d ' ' | grep -qxF "$version" || continue
  elif command -v rpm >/dev/null 2>&1; then
    [ "$(rpm -q --qf '%{VERSION}-%{RELEASE}' "$name" 2>/dev/null)" = "$version" ] ||
      dnf -q -C --setopt='disable_excludes=all,*' list --showduplicates "$name-$version" >/dev/null 2>&1 || continue
  else
    continue
  fi
  echo "$p"
done

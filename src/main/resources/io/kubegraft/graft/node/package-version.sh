# shellcheck shell=sh
# Prints `installed VERSION` if the package $name is.
: "${name?}"
if command -v dpkg-query >/dev/null 2>&1; then
  dpkg-query -W -f '${db:Status-Status} ${Version}' "$name" 2>/dev/null
else
  rpm -q --qf 'installed %{VERSION}-%{RELEASE}' "$name" 2>/dev/null
fi

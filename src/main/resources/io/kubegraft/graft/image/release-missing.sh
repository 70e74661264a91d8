# shellcheck shell=sh disable=SC2164
# Prints the names of the files in $folder that lack or differ. "$@" are pairs of SHA-256 and name.
: "${folder?}"
cd "$folder" 2>/dev/null || cd /
while [ $# -gt 0 ]; do
  [ "$(sha256sum <"$2" 2>/dev/null)" = "$1  -" ] || echo "$2"
  shift 2
done

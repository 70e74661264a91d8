# shellcheck shell=sh disable=SC2164
# Prints the names of the files in $folder that lack or differ. "$@" are pairs of SHA-256 and name.
: "${folder?}"
. ../copy/digests.sh
cd "$folder" 2>/dev/null || cd /
while [ $# -gt 0 ]; do
  case $(digests "./$2" 2>/dev/null) in "$1 "*) ;; *) echo "$2" ;; esac
  shift 2
done

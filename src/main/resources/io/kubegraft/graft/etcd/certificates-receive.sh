# shellcheck shell=sh disable=SC2086
# Takes the files $files from an archive on standard input, into the folder $aside first.
: "${folder?}" "${aside?}" "${files?}" "${owner?}" "${group?}" "${mode?}"
. ./certificates.sh
set -eu
umask 077
parent=${folder%/*}
if [ ! -d "$parent" ]; then install -d -o "$owner" -g "$group" -m "$mode" "$parent"; fi
if [ ! -d "$folder" ]; then install -d -o "$owner" -g "$group" -m "$mode" "$folder"; fi
trap 'rm -rf "$aside"' EXIT
trap 'exit 143' TERM HUP INT
rm -rf "$aside"
mkdir "$aside"
tar -C "$aside" -xpf -
cat >/dev/null
for f in $files; do
  pair=${f%.pem}
  [ -s "$aside/$f" ] || { echo "$f was not received" >&2; exit 1; }
  if [ ! -e "$folder/$f" ]; then :
  elif cmp -s "$aside/$f" "$folder/$f"; then continue
  # The host's own, which a renewal or a rotation has made. ca.pem came first, and is the same.
  elif [ "${pair%-key}" != ca ] && [ -z "$(judge "$folder" "${pair%-key}")" ]; then continue
  else
    echo "$folder/$f already exists and is different from the new one" >&2
    exit 3
  fi
done
(cd "$aside" && sync $files 2>/dev/null) || sync
for f in $files; do [ -e "$folder/$f" ] || mv "$aside/$f" "$folder/$f"; done

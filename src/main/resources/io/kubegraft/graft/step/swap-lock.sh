# shellcheck shell=sh
# Replaces $file by $text, or deletes it if that is empty, unless its first line is no longer $version.
: "${file?}" "${version?}" "${text?}"
. ./lock-files.sh
set -e
lock_files
[ "$(head -n 1 "$file" 2>/dev/null)" = "$version" ] || exit 0
if [ -z "$text" ]; then
  rm -f "$file"
else
  printf '%s\n' "$text" >"$file.next"
  mv "$file.next" "$file"
fi
echo swapped

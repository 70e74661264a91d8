# shellcheck shell=sh
# Keeps the file $f as its program has loaded it. A copy that is there stays: the program has loaded nothing since.
: "${f?}"
. ./lock-files.sh
lock_files
[ -e "$f.kubegraft-loaded" ] || {
  cp -p "$f" "$f.kubegraft" && { sync "$f.kubegraft" 2>/dev/null || sync; } && mv "$f.kubegraft" "$f.kubegraft-loaded"
}

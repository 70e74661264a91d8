# shellcheck shell=sh
# Writes standard input into the file $f, which keeps its inode. Whole beside it first, for the connection may break.
: "${f?}"
(umask 077 && cat >"$f.kubegraft") && cat "$f.kubegraft" >"$f" && { sync "$f" 2>/dev/null || :; } && rm "$f.kubegraft"

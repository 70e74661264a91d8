# shellcheck shell=sh
# Writes standard input into the file $f, which keeps its inode. Whole beside it first, for the
# connection may break. What an earlier run has left there is deleted; if that run is still writing, it fails.
: "${f?}"
. ./lock-files.sh
set -e
rm -f "$f.kubegraft~"*
t=$f.kubegraft~$$
trap 'rm -f "$t"' EXIT
trap 'exit 143' TERM HUP INT
(umask 077 && cat >"$t")
lock_files
# The redirection truncates $f, so the write must finish.
trap '' TERM HUP INT
cat <"$t" >"$f"
sync "$f" 2>/dev/null || :

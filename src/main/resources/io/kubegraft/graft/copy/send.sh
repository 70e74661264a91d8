# shellcheck shell=sh disable=SC2154 # Those that are set before.
# Sends what `produce` prints straight to another host, over TLS: only to the one that has the other
# of two certificates made for this copy.
#
# Set before: address, port, tls, produce; limit, in bytes a second: none if empty, and
# `half` of what the network card can do.
# Reports on standard output: `at N` bytes, `sent N` bytes in the end.
exec 9>&1 >/dev/null

pipe=
trap 'rm -rf "$pipe"; exit 143' TERM HUP
pipe=$(mktemp -d /run/kubegraft.XXXXXX 2>/dev/null || mktemp -d) || exit 1
# shellcheck disable=SC2094 # It is a pipe.
mkfifo "$pipe/data" && exec 7<>"$pipe/data" 8>"$pipe/data" 6<"$pipe/data" 7<&-
rm -r "$pipe"
trap - TERM HUP

tls s_client -connect "$address:$port" -verify 1 <&6 6<&- &
client=$!
exec 6<&-

while sleep 0.5 9>&- && [ -d "/proc/$client" ]; do
  sed -n 's/^wchar: /at /p' "/proc/$client/io" >&9
done </dev/null 2>/dev/null 8>&- &
teller=$!
trap 'kill "$client" "$teller" 2>/dev/null' EXIT

if [ "$limit" = half ]; then
  to=${address#[} to=${to%]}
  card=$(ip -o route get "$to" 2>/dev/null | sed -n 's/.* dev \([^ ]*\).*/\1/p')
  # In Mbit/s. A virtual one often doesn't know.
  speed=$(cat "/sys/class/net/$card/speed" 2>/dev/null)
  [ "${speed:-0}" -gt 0 ] || speed=1600
  limit=$((speed * 62500))
fi
# One copy is never as fast as half of 10 Gbit/s.
[ "${limit:-0}" -lt 625000000 ] || limit=

# Passes on standard input, and says on standard error how many blocks, the last one perhaps not full.
pass() {
  count=2000000000
  [ -z "$limit" ] || count=$((limit / 20 / 65536 + 1))
  blocks=0 begin=
  while :; do
    # Not every dd counts bytes, and without fullblock that of uutils loses what a pipe has no room for.
    said=$(dd bs=65536 count="$count" iflag=fullblock 2>&1 >&8) || return
    full=${said%%+*} part=${said#*+}
    blocks=$((blocks + full + ${part%% *}))
    [ "$full" = "$count" ] || break
    # In hundredths of a second.
    read -r up _ </proc/uptime
    up=${up%.*}${up#*.}
    [ -n "$begin" ] || begin=$((up - 5))
    early=$((begin + blocks * 6553600 / limit - up))
    [ "$early" -le 0 ] || sleep "$((early / 100)).$((early % 100 / 10))$((early % 10))"
  done
  echo "blocks $blocks" >&2
}

# The status of `produce`, and how many blocks it had.
sent=$({ { (produce) 8>&- 9>&-; echo "status $?" >&5; } | pass 2>&5 >&8; } 5>&1 |
  sed -n -e 's/^status //p' -e 's/^blocks //p')
# shellcheck disable=SC2086 # two numbers
set -- $sent
[ "$1" = 0 ] && [ $# = 2 ] || exit "$((${1:-0} ? $1 : 1))"

# s_client doesn't end with its input. Once these zeros have gone into the pipe, which holds fewer,
# all that was before them has left it and is on its way; behind the end of an archive they are nothing.
# More than a block of them arrives, so that the receiver never has fewer full blocks than there were.
dd if=/dev/zero bs=65536 count=5 >&8 2>/dev/null || exit 1
kill "$client"
wait "$client" 2>/dev/null
echo "sent $(($2 * 65536))" >&9

# shellcheck shell=sh disable=SC2154 # Those that are set before.
# Takes one stream from another host, over TLS, and gives it to `consume` as standard input. Only the
# host with the other of two certificates made for this copy gets in; what anybody else sends is
# dropped, and nothing of it reaches `consume`.
#
# Set before: address, ports (the first free one counts), tls, consume.
# Reports on standard output: `port N` once it listens there, 0 if it can't; `got N` bytes at least.
exec 9>&1 >/dev/null

# Prints the socket that listens on a port, if one does.
listener() {
  cat /proc/net/tcp /proc/net/tcp6 2>/dev/null |
    sed -n "s/^ *[0-9]*: [0-9A-F]*:$(printf %04X "$1") [0-9A-F]*:0000 0A  *[^ ]*  *[^ ]*  *[^ ]*  *[0-9]*  *[0-9]*  *\([0-9]*\) .*/socket:[\1]/p"
}
free=
for port in $ports; do [ -n "$(listener "$port")" ] || { free=$port && break; }; done
[ -n "$free" ] || { echo "no port is free" >&2; exit 1; }

# s_server passes on what it reads here: a pipe into which nobody writes, and which never ends.
pipe=
trap 'rm -rf "$pipe"; exit 143' TERM HUP
pipe=$(mktemp -d /run/kubegraft.XXXXXX 2>/dev/null || mktemp -d) || exit 1
mkfifo "$pipe/idle" "$pipe/server" "$pipe/port" && exec 7<>"$pipe/idle" 6<>"$pipe/server" 5<>"$pipe/port"
rm -r "$pipe"
trap - TERM HUP

serve() {
  # The shell that becomes the server says which process it is.
  sh -c 'echo "$PPID"' >&6
  tls s_server -accept "$address:$port" -naccept 1 -num_tickets 0 -Verify 1 <&7 7<&-
}

# Another copy may have taken the port since it was found free.
{
  read -r server
  while :; do
    socket=$(listener "$port")
    if [ -n "$socket" ]; then
      # shellcheck disable=SC2010 # Nothing else shows where these links lead.
      ls -l "/proc/$server/fd" | grep -qF "$socket" || port=0
      break
    fi
    [ -d "/proc/$server" ] || { port=0 && break; }
    sleep 0.02
  done
  # It may still get the port later, when nobody comes any more.
  [ "$port" != 0 ] || kill "$server"
  echo "port $port" >&9
  echo "$port" >&5
} <&6 2>/dev/null 7<&- &

{
  # One connection each time. A stranger's brings no byte, and the next one may be the right one.
  got=0+0 begun=
  while :; do
    # Without fullblock the dd of uutils loses what a pipe has no room for.
    got=$({ serve | dd bs=65536 iflag=fullblock 2>&3 >&8; } 3>&1 | sed -n '1s/^\([0-9]*+[0-9]*\) .*/\1/p')
    [ "$got" = 0+0 ] || break
    # Who could not listen doesn't try again: nobody would come.
    [ -n "$begun" ] || read -r begun <&5
    [ "$begun" != 0 ] || exit 1
    sleep 0.1
  done
  # Not every dd counts bytes. The block that isn't full counts for nothing.
  full=${got%+*}
  echo "got $((${full:-0} * 65536))" >&9
} 8>&1 | (
  exec 5<&- 6<&- 7<&- 9>&-
  consume
)

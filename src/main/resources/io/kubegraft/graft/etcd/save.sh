# shellcheck shell=sh
# save_snapshot FILE SECONDS: ends the script with `late`, `full` or `code` unless it is whole. The file is deleted when the
# script ends, so the caller renames it.
. ../../observe/host/room.sh
save_snapshot() {
  t=$1
  saving=
  trap 'if [ -n "$saving" ]; then kill "$saving" 2>/dev/null || :; wait "$saving" || :; fi; rm -f "$t" "$t.part"' EXIT
  trap 'exit 143' TERM HUP INT
  # No `timeout` in between: told to end while it starts the command, it would leave that running.
  "${etcdctl:?}" snapshot save "$t" >/dev/null &
  saving=$!
  end=$(($(date +%s) + $2))
  while kill -0 "$saving" 2>/dev/null; do
    # It would wait for ever for a member that has died meanwhile.
    if [ "$(date +%s)" -ge "$end" ]; then echo "late now"; exit 1; fi
    # Others write there, too.
    if [ "$(room_free "${t%/*}")" -lt "$ROOM_LEAST" ]; then echo "full now"; exit 1; fi
    sleep 0.2
  done
  code=0
  wait "$saving" || code=$?
  saving=
  if [ $code -ne 0 ]; then echo "code $code"; exit 1; fi
  chmod 600 "$t"
}

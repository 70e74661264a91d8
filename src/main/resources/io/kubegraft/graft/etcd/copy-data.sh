# shellcheck shell=sh
# Stops etcd, and copies its data folder $d beside itself. The file $mark says which copy it is.
: "${d?}" "${mark?}"
. ./own.sh
. ../../observe/host/room.sh
room() {
  rm -rf "$d".before-recovery-*.part
  room_for $(($(du -sk "$d" | cut -f 1) + 2 * ROOM_LEAST)) "$(dirname "$d")" "a copy of $d"
}
etcd_copy
copy=$(head -n 1 "$mark" 2>/dev/null || :)
# Without room for a copy etcd isn't even stopped.
if [ -z "$copy" ] || [ ! -d "$copy/member" ]; then room; fi
etcd_stop
if [ -n "$copy" ] && [ -d "$copy/member" ]; then
  if [ -n "$(find "$mark" -mmin -1440)" ] && grep -qx changed "$mark" ||
    diff -r "$d" "$copy" >/dev/null 2>&1; then
    echo "copied before. Note: a copy of the data is in $copy"
    exit 0
  fi
fi
room
copy=$d.before-recovery-$(date -u +%Y%m%dT%H%M%SZ)
trap 'rm -rf "$copy.part"' EXIT
trap 'exit 143' TERM HUP INT
cp -a "$d" "$copy.part"
diff -r "$d" "$copy.part" >&2
mv "$copy.part" "$copy"
sync
echo "$copy" >"$mark.part"
mv "$mark.part" "$mark"
sync
echo "copied. Note: a copy of the data is in $copy"

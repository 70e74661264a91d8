# shellcheck shell=sh
# Restores $snapshot into the data folder $d, as a new cluster of the one member $name.
: "${d?}" "${snapshot?}" "${name?}" "${peerurl?}"
. ./own.sh
. ./move-aside.sh
. ../../observe/host/room.sh
. ./unpack.sh
etcd_copy
new=$d/.kubegraft-restored
[ -d "$d" ] || install -d -m 700 "$d"
owner=$(stat -c %u:%g "$d")
rm -rf "$new"
room_for "$(room_needed $(($(stat -L -c %s "$snapshot") / 1024 + 1)))" "$d" "what the snapshot holds in $d"
trap 'rm -rf "$new"' EXIT
trap 'exit 143' TERM HUP INT
unpack "$snapshot" "$new" "$name" "$peerurl" "$name=$peerurl" "recovered-$(date -u +%s)" 1000000000 || [ $? = 3 ]
etcd_stop
move_aside recovery
mv "$new/member" "$d/member"
rm -rf "$new"
chown -R "$owner" "$d/member"
sync
echo "${aside:+. Note: the old data is in $aside}"

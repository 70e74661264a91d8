# shellcheck shell=sh
# Restores $snapshot into the data folder $d, as a new cluster of the one member $name.
: "${d?}" "${snapshot?}" "${name?}" "${peerurl?}"
. ./own.sh
. ../../observe/host/room.sh
etcd_copy
tool=${etcdutl:-$etcdctl}
new=$d/.kubegraft-restored
[ -d "$d" ] || install -d -m 700 "$d"
owner=$(stat -c %u:%g "$d")
rm -rf "$new"
room_for "$(room_needed $(($(stat -L -c %s "$snapshot") / 1024 + 1)))" "$d" "what the snapshot holds in $d"
trap 'rm -rf "$new"' EXIT
trap 'exit 143' TERM HUP INT
set --
case $("$tool" snapshot restore --help 2>&1) in
  *--bump-revision*) set -- --bump-revision 1000000000 --mark-compacted ;;
esac
env -u ETCDCTL_ENDPOINTS "$tool" snapshot restore "$snapshot" --name "$name" \
  --initial-cluster "$name=$peerurl" --initial-advertise-peer-urls "$peerurl" \
  --initial-cluster-token "recovered-$(date -u +%s)" --data-dir "$new" "$@" >&2
[ -d "$new/member/wal" ]
etcd_stop
. ./move-aside.sh
mv "$new/member" "$d/member"
rm -rf "$new"
chown -R "$owner" "$d/member"
sync
echo "${aside:+; the old data are in $aside}"

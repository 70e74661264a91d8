# shellcheck shell=sh disable=SC2010
# Takes a snapshot from $url into $folder within $seconds, checks it, and keeps the newest $keep of ours.
# The first one of the $upgrade to a version has that in its name, and does not count among them.
: "${folder?}" "${url?}" "${keep?}" "${upgrade?}" "${seconds?}"
. ../../observe/host/room.sh
. ../../observe/host/etcd-kind.sh
. ./save.sh
set -eu
umask 077
etcd_tools
etcd_client
export ETCDCTL_ENDPOINTS="$url"
ours() { ls -1 "$folder" | grep '^etcd-[0-9TZ]*-rev[0-9]*\.db$' | sort -r; }
firsts() { ls -1 "$folder" | grep '^etcd-[0-9TZ]*-rev[0-9]*-before-[0-9.]*\.db$' | sort -r; }
before=$("$etcdctl" endpoint status -w json)
was=$(field "$before" revision)
bytes=$(field "$before" dbSize)
if [ -z "$was" ] || [ -z "$bytes" ]; then
  echo "etcdctl endpoint status reports no revision or no dbSize" >&2
  exit 1
fi
[ -d "$folder" ] || { mkdir -p "$folder"; chmod 700 "$folder"; }
rm -f "$folder"/.etcd-*
# The oldest go anyhow once there is a new one; where room is short they go first.
needed=$(room_needed $((bytes / 1024 + 1)))
old=$(ours | tail -n +"$((keep > 1 ? keep : 2))" | sort)
gain=0
for f in $old; do gain=$((gain + $(du -k "$folder/$f" | cut -f 1))); done
if [ $(($(room_free "$folder") + gain)) -ge "$needed" ]; then
  for f in $old; do
    [ "$(room_free "$folder")" -lt "$needed" ] || break
    rm -f "$folder/$f"
    echo "gone $f"
  done
fi
free=$(room_free "$folder")
if [ "$free" -lt "$needed" ]; then
  echo "room $needed $free $(du -sk "$folder" | cut -f 1)"
  exit 1
fi
t=$folder/.etcd-$(date -u +%Y%m%dT%H%M%SZ)
save_snapshot "$t" "$seconds"
size=$(stat -c %s "$t")
echo "size $size"
tool=${etcdutl:-$etcdctl}
status=$(env -u ETCDCTL_ENDPOINTS "$tool" snapshot status "$t" -w json)
# etcdctl of 3.6 and newer prints a help text in its place, and is content.
case $status in
  '{'*) echo "status $status" ;;
  *) echo "nothing looks: $tool"; exit 1 ;;
esac
trailer=$(tail -c 32 "$t" | od -An -v -tx1 | tr -d ' \n')
digest=$(head -c $((size - 32)) "$t" | sha256sum | cut -d ' ' -f 1)
wrong=
[ "$trailer" = "$digest" ] || wrong="$wrong; its SHA-256 checksum is wrong"
[ "$(field "$status" hash)" -gt 0 ] || wrong="$wrong; it has no hash"
is=$(field "$status" revision)
# A store in which nothing was ever written is of revision 1, and its snapshot of none.
if [ "${is:-0}" -lt "$was" ] && [ "$was" -gt 1 ]; then
  wrong="$wrong; found revision ${is:-0}, expected $was or later"
fi
if [ -n "$wrong" ]; then echo "wrong ${wrong#; }"; exit 1; fi
# One that is weeks old may be of an attempt that was given up.
first=
if [ -n "$upgrade" ] && [ -z "$(find "$folder/" -name "etcd-*-before-$upgrade.db" -mtime -14)" ]; then
  first=-before-$upgrade
fi
path=$folder/etcd-${t##*/.etcd-}-rev${is:-0}$first.db
mv "$t" "$path"
echo "path $path"
sync "$path" "$folder" 2>/dev/null || sync
{
  ours | tail -n +"$((keep + 1))"
  [ -z "$first" ] || firsts | grep -vF -e "$first.db" | tail -n +3
} | while read -r f; do rm -f "$folder/$f"; echo "gone $f"; done

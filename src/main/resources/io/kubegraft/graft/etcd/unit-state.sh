# shellcheck shell=sh
# The state of etcd.service, and the kilobytes and bytes of its database in the data folder $folder.
: "${folder?}"
property() { systemctl show -p "$1" etcd.service | sed 's/^[^=]*=//'; }
d=$folder/member/snap
b=0
[ ! -d "$d" ] || b=$(du -sk "$d" 2>/dev/null | cut -f 1)
db=$(stat -c %s "$d/db" 2>/dev/null)
echo "$(property ActiveState) $(property SubState) ${b:-0} ${db:-0}"

# shellcheck shell=sh
# Starts the only member, and ends the recovery that $mark tells of.
: "${mark?}" "${timeout_factor?}"
. ./own.sh
etcd_start
n=0
until ask endpoint health >/dev/null 2>&1; do
  n=$((n + 1))
  [ $n -lt $((200 * timeout_factor)) ] || { echo "etcd does not respond" >&2; exit 1; }
  sleep 0.3
done
# ID, status, name, peer URLs, client URLs, whether it is a learner. The voter is this member itself, whatever
# its peer URLs are.
"$etcdctl" member list -w simple | while read -r line; do
  case $line in *', true') "$etcdctl" member remove "${line%%,*}" </dev/null ;; esac
done >/dev/null
# From here on this is the cluster, and no data that a recovery is still changing.
rm -rf "$mark" "$etcd_copied"

# shellcheck shell=sh
# The end of the log of etcd's pod. A flag that it does not know stands first, above a long help.
. ../../observe/host/processes.sh

log=$(pod_logs etcd | while read -r f; do [ ! -s "$f" ] || echo "$f"; done | head -n 1)
{ grep -m 2 -E '"level":"(fatal|panic)"|flag provided' "$log"; tail -n 5 "$log"; } | uniq

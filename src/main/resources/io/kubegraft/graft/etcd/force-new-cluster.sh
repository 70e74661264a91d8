# shellcheck shell=sh
# Makes the member with the data in $d a cluster of one, within $seconds. Its data are copied: $mark says so.
: "${d?}" "${mark?}" "${seconds?}"
. ./own.sh
[ -e "$mark" ]
echo changed >>"$mark"
sync
# Whoever is stopped while it does this goes on with the same the next time.
etcd_copy
etcd_stop
port() { echo "$1" | sed -e 's/,.*//' -e 's/.*://' -e 's#/.*##'; }
scheme() { echo "${1%%:*}"; }
client=$(scheme "$ETCDCTL_ENDPOINTS")://127.0.0.1:$(port "$ETCDCTL_ENDPOINTS")
peer=$(scheme "$ETCD_INITIAL_ADVERTISE_PEER_URLS")://127.0.0.1:$(port "$ETCD_INITIAL_ADVERTISE_PEER_URLS")
owner=$(stat -c %u:%g "$d/member")
log=$(mktemp /run/kubegraft-etcd.XXXXXX)
(
  # By the flags alone: etcd refuses to guess which of two is meant.
  unset ETCD_LISTEN_CLIENT_URLS ETCD_LISTEN_PEER_URLS ETCD_LISTEN_METRICS_URLS ETCD_FORCE_NEW_CLUSTER
  # No `timeout` in between: told to end while it starts etcd, it would leave that running.
  exec "$program" --force-new-cluster --listen-client-urls="$client" --listen-peer-urls="$peer"
) >"$log" 2>&1 </dev/null &
pid=$!
ended() {
  kill "$pid" 2>/dev/null || return 0
  n=0
  while kill -0 "$pid" 2>/dev/null; do
    n=$((n + 1))
    [ $n -lt 50 ] || kill -9 "$pid" 2>/dev/null || :
    sleep 0.2
  done
}
trap 'ended; rm -f "$log"' EXIT
trap 'exit 143' TERM HUP INT
end=$(($(date +%s) + seconds))
until (ETCDCTL_ENDPOINTS=$client && ask endpoint health) >/dev/null 2>&1; do
  if ! kill -0 "$pid" 2>/dev/null || [ "$(date +%s)" -ge "$end" ]; then
    tail -n 12 "$log" >&2
    exit 1
  fi
  sleep 0.3
done
ended
chown -R "$owner" "$d/member"

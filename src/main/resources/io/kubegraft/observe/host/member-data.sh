# shellcheck shell=sh disable=SC2016
# How the data of this host's etcd member are, and what kubegraft has begun with them. One fact a line; needs no quorum.
. ./etcd-kind.sh
. ./room.sh
[ -r /etc/etcd.env ] || etcd_is_pod || exit 0
trap etcd_unmount EXIT
trap 'exit 143' TERM HUP INT
etcd_mount
etcd_tools
etcd_client
d=${ETCD_DATA_DIR:?}
echo "name ${ETCD_NAME:-}"
echo "peer ${ETCD_INITIAL_ADVERTISE_PEER_URLS:-}"
echo "client $ETCDCTL_ENDPOINTS"
! etcd_is_pod || echo 'pod yes'
if [ "$(head -c 2 "$program" 2>/dev/null)" = '#!' ]; then
  echo "foreign is started by a script, $program"
else
  echo "version $(env -i "$program" --version 2>/dev/null | sed -n 's/^etcd Version: //p')"
fi
[ -z "${ETCD_WAL_DIR:-}" ] || echo "foreign has its write-ahead log in a separate directory, $ETCD_WAL_DIR"
[ -z "$etcdutl" ] || echo 'etcdutl yes'
there=$d
[ -d "$there" ] || there=$(dirname "$d")
echo "free $(room_free "$there")"
for mark in /var/lib/kubegraft/restore/mark /var/lib/kubegraft/restore/stage /var/lib/kubegraft/etcd-rebuild; do cat "$mark" 2>/dev/null; done

unmounted() (
  for place in $(findmnt --fstab -n -o TARGET 2>/dev/null); do
    case $(readlink -m "$d")/ in "${place%/}"/*) mountpoint -q "$place" || { echo "$place"; exit; } ;; esac
  done
  exit 1
)
last_start() {
  if etcd_is_pod; then
    pod_logs etcd | head -n 2 | while read -r log; do tail -n 3000 "$log"; done
  else
    # A start that has just begun has not failed yet: all since it last served.
    journalctl -u etcd.service -n 3000 --no-pager -o cat 2>/dev/null | sed -n 'H; /ready to serve client requests/h; ${x;p;}'
  fi
}
if etcd_runs && list=$("$etcdctl" --command-timeout=$((3 * ${timeout_factor:?}))s member list -w simple 2>/dev/null); then
  echo "$list" | sed 's/^/member /'
elif place=$(unmounted); then
  echo "unmounted $place"
elif [ ! -e "$d/member/snap/db" ] || ! ls "${ETCD_WAL_DIR:-$d/member/wal}"/*.wal >/dev/null 2>&1; then
  echo "damage its data is lost: $d has no database or no log"
else
  last_start | grep -iE 'fatal|panic| C \| ' | grep -viE 'no space left|permission denied|read-only file system|already locked' |
    grep -oiE 'tocommit\([0-9]+\) is out of range|state.commit [0-9]+ is out of range|has already been bootstrapped|crc mismatch|wal: [a-z ]*|proto: [a-z ]*|failed to (open|read) WAL|failed to recover v3 backend|database snapshot file|invalid database|file size too small|fatal error: fault|cannot use none as id|checksum error|freepages|invalid freelist|page [0-9]+ already freed|page expected to be|data inconsistency' |
    tail -n 1 | sed 's/.*/damage its data is corrupt: etcd exits at startup with "&"/'
fi
exit 0

# shellcheck shell=sh
# unpack SNAPSHOT FOLDER NAME PEER_URL PEERS TOKEN BUMP: makes a member's data of a snapshot, whose checksum the tool
# checks. Where it knows how, the revision jumps ahead by BUMP, and clients with an earlier one are told to read anew.
unpack() (
  tool=${etcdutl:-${etcdctl:?}} by=$7
  set -- "$1" --data-dir "$2" --name "$3" --initial-advertise-peer-urls "$4" --initial-cluster "$5" --initial-cluster-token "$6"
  if [ "$by" != 0 ] && "$tool" snapshot restore --help 2>&1 | grep -q -e --bump-revision; then
    set -- "$@" --bump-revision "$by" --mark-compacted
  fi
  env -u ETCDCTL_ENDPOINTS "$tool" snapshot restore "$@" >&2 && [ -d "$3/member/wal" ]
)

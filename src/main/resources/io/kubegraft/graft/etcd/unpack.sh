# shellcheck shell=sh
# unpack SNAPSHOT FOLDER NAME PEER_URL PEERS TOKEN BUMP: makes a member's data from a snapshot, whose checksum the tool
# verifies. The revision jumps ahead by BUMP, and clients with an earlier one must list again. Status 3: the data is
# complete, but its revision could not be bumped.
unpack() (
  tool=${etcdutl:-${etcdctl:?}} by=$7
  set -- "$1" --data-dir "$2" --name "$3" --initial-advertise-peer-urls "$4" --initial-cluster "$5" --initial-cluster-token "$6"
  if [ "$by" != 0 ] && "$tool" snapshot restore --help 2>&1 | grep -q -e --bump-revision; then
    set -- "$@" --bump-revision "$by" --mark-compacted
    by=0
  fi
  env -u ETCDCTL_ENDPOINTS "$tool" snapshot restore "$@" >&2 && [ -d "$3/member/wal" ] || exit 1
  [ "$by" != 0 ] || exit 0
  newest=$(env -u ETCDCTL_ENDPOINTS "$tool" snapshot status -w json "$1" 2>/dev/null | sed -n 's/.*"revision":\([0-9]*\).*/\1/p')
  [ -n "$newest" ] && mark_compacted "$3/member/snap/db" $((newest + by)) || exit 3
)

# mark_compacted DATABASE REVISION: for etcd before 3.5.10, whose tools can't bump the revision. etcd resumes at the
# revision of its last compaction if no key is newer. That is stored right after its key: 8 bytes big-endian, `_`, 8 zeros.
mark_compacted() (
  key=finishedCompactRev bytes='' found=''
  for shift in 56 48 40 32 24 16 8 0; do bytes=$bytes\\0$(printf %o $(($2 >> shift & 255))); done
  # Free pages hold older copies, which do no harm.
  offsets=$(LC_ALL=C grep -abo $key "$1" | cut -d : -f 1)
  for at in $offsets; do
    at=$((at + ${#key}))
    [ "$(od -An -tx1 -j $((at + 8)) -N 9 "$1" | tr -d ' \n')" = 5f0000000000000000 ] || continue
    printf %b "$bytes" | dd of="$1" bs=1 seek=$at conv=notrunc 2>/dev/null || exit 1
    found=yes
  done
  [ -n "$found" ]
)

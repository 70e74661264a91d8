# shellcheck shell=sh
# Gives back the space that a member does not use.
: "${seconds?}"
. ./own.sh
. ../step/servers-away.sh
. ../../observe/host/room.sh
d=${ETCD_DATA_DIR:?}
slowly() { "$etcdctl" --command-timeout="${seconds}s" "$@"; }

compact() {
  said=$(ask endpoint status -w json)
  revision=$(field "$said" revision)
  said=$(slowly compact --physical "$revision" 2>&1) || case $said in *'has been compacted'*) ;; *) echo "$said" >&2; exit 1 ;; esac
  echo "$revision"
}

# Prints the bytes of its database. On a full disk etcd would end half way.
before() {
  said=$(ask endpoint status -w json)
  room_for "$(room_needed $(($(field "$said" dbSizeInUse) / 1024)))" "$d" "a second copy of etcd's database in $d"
  field "$said" dbSize
}
after() { stat -c %s "$d/member/snap/db"; }

# The API server beside etcd's pod asks no other member, and would let its clients wait. The controllers beside it ask
# no other API server, and end in order before it.
stopped() {
  etcd_copy
  owner=$(stat -c %u:%g "$d/member/snap/db")
  if etcd_is_pod; then
    trap 'servers_back; rm -rf "$etcd_copied"' EXIT
    servers_away
    # The node is not drained: after five minutes without its kubelet its pods would be evicted.
    seconds=240
  else
    trap 'systemctl start --no-block etcd.service' EXIT
    systemctl stop etcd.service
  fi
  timeout "$seconds" "$etcdutl" defrag --data-dir "$d"
  chown "$owner" "$d/member/snap/db"
}

# Of the members that answer.
largest() { "$etcdctl" endpoint status --cluster -w json | grep -o '"dbSize":[0-9]*' | cut -d : -f 2 | sort -n | tail -n 1 | grep .; }

disarm() {
  # etcdctl clears all alarms at once.
  alarms=$(ask alarm list)
  case $alarms in *CORRUPT*) echo "etcd has the alarm CORRUPT, too" >&2; exit 1 ;; esac
  ask alarm disarm
  ask put /kubegraft/probe written
  ask del /kubegraft/probe
}

# shellcheck shell=sh
# A member's part in the restore of a whole cluster. $marks says how far it is; member-data.sh reads it.
. ./own.sh
. ./move-aside.sh
. ./unpack.sh
. ../../observe/host/room.sh
umask 077
marks=/var/lib/kubegraft/restore
d=$(readlink -f "${ETCD_DATA_DIR:?}")
new=$d/.kubegraft-restored
reach() {
  echo "stage $1" >"$marks/next"
  sync "$marks"/*
  mv "$marks/next" "$marks/stage"
  sync "$marks"
}

# stage KEY…: these keys are saved as they are now; an absent one has the value `-`.
stage() {
  : "${snapshot?}" "${backup?}" "${token?}" "${peers?}" "${revision?}" "${undo?}" "${bump?}"
  etcd_copy
  [ -d "$d" ] || install -d -m 700 "$d"
  rm -f "$marks/stage"
  rm -rf "$new" "$marks"
  trap '[ -e "$marks/stage" ] || rm -rf "$new"; rm -f "$snapshot"' EXIT
  trap 'exit 143' TERM HUP INT
  room_for "$(room_needed $(($(stat -c %s "$snapshot") / 1024 + 65536)))" "$d" "the restored data in $d"
  unpack "$snapshot" "$new" "${ETCD_NAME:?}" "${ETCD_INITIAL_ADVERTISE_PEER_URLS:?}" "$peers" "$token" "$bump" || {
    [ $? != 3 ] || echo "the revision of a backup that was never compacted can't be bumped without etcdutl 3.5.10 or newer; install that in /usr/local/bin" >&2
    exit 1
  }
  chown -R "$(stat -c %u:%g "$d")" "$new"
  find "$new" -exec sync {} +
  mkdir -p "$marks"
  for key; do
    said=$(ask get -w json -- "$key")
    case $said in *'"kvs"'*) ;; *) echo "$(printf %s "$key" | base64 | tr -d '\n') -" >>"$marks/kept" ;; esac
    echo "$said" | sed -n 's/.*"key":"\([^"]*\)".*"value":"\([^"]*\)".*/\1 \2/p' >>"$marks/kept"
  done
  printf 'backup %s\ntoken %s\npeers %s\nrevision %s\nundo %s\n' "$backup" "$token" "$peers" "$revision" "$undo" >"$marks/mark"
  reach STAGED
}

swap() {
  grep -qxF "token ${token?}" "$marks/mark" || { echo "another restore has started in the meantime" >&2; exit 1; }
  if grep -q STAGED "$marks/stage"; then
    [ -d "$new/member/wal" ] || { echo "the restored data in $new is gone" >&2; exit 1; }
    reach SWAPPING
  fi
  if etcd_is_pod; then
    systemctl stop kubelet.service
    end_pod etcd 20
  else
    # A leader would wait for a successor, and all others are stopping, too.
    timeout 2 systemctl stop etcd.service || { systemctl kill -s KILL etcd.service || :; systemctl stop etcd.service; }
  fi
  ! etcd_runs || { echo "etcd does not stop" >&2; exit 1; }
  aside=
  if [ -d "$new/member" ]; then
    move_aside restore
    mv "$new/member" "$d/member"
    sync "$d"
  fi
  reach SWAPPED
  echo "swapped${aside:+. Note: the old data is in $aside}"
}

# A member compares its data with each peer before it answers any. Those that start together wait for each other, with
# Kubespray's settings 15 s for each. This only saves that time; `missing` judges.
head_start() {
  peer=${ETCD_INITIAL_ADVERTISE_PEER_URLS%%,*}
  end=$(($(date +%s) + 10))
  until [ "$(date +%s)" -ge $end ] || timeout 2 openssl s_client -connect "${peer#*://}" 2>/dev/null | grep -q 'BEGIN CERT'; do sleep 0.2; done
}

# missing MEMBERS REVISION: what is not yet as it must be.
missing() {
  said=$(ask endpoint status --cluster -w json 2>/dev/null) || { echo "not all members answer"; return; }
  n=0
  for is in $(echo "$said" | grep -o '"revision":[0-9]*' | cut -d : -f 2); do [ "$is" -lt "$2" ] || n=$((n + 1)); done
  [ $n = "$1" ] || echo "$n of $1 members have revision $2 or later"
  [ "$(echo "$said" | grep -o '"cluster_id":[0-9]*' | sort -u | wc -l)" = 1 ] || echo "members have different cluster IDs"
}

# settle KEY…: these keys are deleted. A snapshot has the alarms of its time.
settle() {
  ask alarm disarm >/dev/null
  for key; do ask del -- "$key" >/dev/null; done
  [ -e "$marks/kept" ] || return 0
  while read -r key value; do
    key=$(echo "$key" | base64 -d)
    if [ "$value" = - ]; then ask del -- "$key"; else echo "$value" | base64 -d | ask put -- "$key"; fi >/dev/null
  done <"$marks/kept"
  rm "$marks/kept"
}

finish() {
  rm -f "$marks/stage"
  rm -rf "$new" "$marks" "$etcd_copied"
}

# What a copy leaves free on the disk of an etcd member, in kB. etcd ends itself when it can't write its log.

# room_free FOLDER: what is free there.
room_free() { df -Pk "$1" | tail -n 1 | { read -r _ _ _ free _; echo "$free"; }; }
# room_needed KB: what must be free for a copy of that size: a fifth more, and etcd's next two logs of 64 MB.
room_needed() { echo $(($1 + $1 / 5 + 131072)); }
# Below this a copy that is being written is given up.
ROOM_LEAST=65536
# room_for KB FOLDER WHAT: ends the script, with ENOSPC's number, unless that much is free there.
room_for() {
  have=$(room_free "$2")
  if [ "$have" -lt "$1" ]; then
    echo "not enough space for $3: it needs $1 kB, $have kB are free" >&2
    exit 28
  fi
}

# shellcheck shell=sh
# Stops the member with the ID $id for good, and moves its data aside. $mark says that it is to join again.
: "${id?}" "${mark?}"
. ./own.sh
. ./move-aside.sh
d=$(readlink -f "${ETCD_DATA_DIR:?}")
mkdir -p "${mark%/*}"
echo "rebuilt $id" >"$mark"
sync "$mark"
if etcd_is_pod; then
  # A kubelet that has not seen the manifest go would start it once more, empty. Its API server remembers the wrong data.
  trap 'systemctl start kubelet.service' EXIT
  trap 'exit 143' TERM HUP INT
  systemctl stop kubelet.service
  end_pod kube-apiserver 20
fi
etcd_stop
etcd_disable
move_aside rebuild
echo "stopped${aside:+. Note: its old data is in $aside}"

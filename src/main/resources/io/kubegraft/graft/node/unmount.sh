# shellcheck shell=sh disable=SC2154
# Unmounts the kubelet's volumes within $seconds. LIST is a function of mounts.sh.
. ./mounts.sh
. ./stop-containers.sh
# pods_of LIST: the UIDs of the pods that have one of these mounts.
pods_of() {
  "$1" | while read -r place; do
    case $place in "$root"/pods/*) uid=${place#"$root"/pods/} && echo "${uid%%/*}" ;; esac
  done | sort -u
}
# shellcheck disable=SC2086
stop_pods_of() {
  uids=$(pods_of "$1")
  running=$(containers_of $uids) || return
  stop_containers $running
  running=$(containers_of $uids) || return
  [ -z "$running" ] || { echo "these containers still run:" $running >&2 && return 1; }
}
# with_subpaths: the mounts of $list, and the subPath mounts of the pods $uids, which keep a volume open.
with_subpaths() {
  for uid in $uids; do all_mounts | grep -F "$root/pods/$uid/volume-subpaths/"; done
  "$list"
}
unmount_one() { umount "$(printf '%b' "$1")"; }
# First in parallel, so that one dead server holds up no other volume. Then in order, for those that had a nested mount.
unmount_each() {
  "$1" | { while read -r place; do unmount_one "$place" 2>/dev/null & done && wait; }
  "$1" | while read -r place; do unmount_one "$place"; done
}
# bounded COMMAND…: fails if it has not finished in time. umount can block in the kernel where no signal reaches it, so it
# is left running, and only the reader of its output is timed.
bounded() {
  ( (exec 2>&1 && "$@"; echo finished) &) | timeout "$seconds" cat | {
    while read -r line; do
      [ "$line" != finished ] || exit 0
      printf '%s\n' "$line" >&2
    done
    echo "unmounting did not finish in $seconds s" >&2
    exit 1
  }
}
# umount does not flush a file system that another mount namespace still has.
unmount_and_flush() { unmount_each with_subpaths; sync; }
# release LIST: stops the pods that use these mounts, and unmounts them.
release() {
  list=$1
  stop_pods_of "$list" && bounded unmount_and_flush
}

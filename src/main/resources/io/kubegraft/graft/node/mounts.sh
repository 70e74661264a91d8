# shellcheck shell=sh disable=SC2154
# Lists the mounts of the kubelet's volumes. Paths are real paths, escaped as in /proc/mounts.
. ./kubelet-root.sh
# Prints `PATH TYPE` for each, nested ones first.
kubelet_mounts() {
  while read -r _ place type _; do
    case $place in "$kubelet"/* | "$root"/pods/* | "$root"/plugins/*) printf '%s %s\n' "$place" "$type" ;; esac
  done </proc/mounts | LC_ALL=C sort -r
}
all_mounts() { kubelet_mounts | cut -d ' ' -f 1; }
# The volumes whose server may be a pod. Not raw block devices, which storage systems use for their own disks, and not the
# tmpfs of a CSI driver for secrets.
network_mounts() {
  kubelet_mounts | while read -r place type; do
    case $type:${place#"$root"} in
      tmpfs:* | devtmpfs:* | */volumeDevices/*) continue ;;
      nfs:* | nfs4:*) ;;
      *:/plugins/kubernetes.io/local-volume/*) continue ;;
      *:/plugins/* | *:/pods/*/volumes/kubernetes.io~csi/*) ;;
      *:/pods/*/volumes/kubernetes.io~iscsi/* | *:/pods/*/volumes/kubernetes.io~rbd/* | *:/pods/*/volumes/kubernetes.io~cephfs/*) ;;
      *) continue ;;
    esac
    printf '%s\n' "$place"
  done
}
nfs_mounts() { kubelet_mounts | sed -n 's/ nfs4\{0,1\}$//p'; }

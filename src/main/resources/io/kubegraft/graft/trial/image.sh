# find the pause image
# shellcheck shell=sh
# The image of the pods' sandboxes is on every node, and the kubelet never deletes it.
PATH=$PATH:/opt/bin
{
  ctr -n k8s.io containers ls 'labels."io.cri-containerd.kind"==sandbox' | awk 'NR > 1 && $2 ~ /\// {print $2}' | sort | uniq -c |
    sort -rn | awk '{print $2}'
  ctr -n k8s.io images ls -q | grep '/pause[^/]*:[^:]*$' | grep -v @
} | awk 'NR == 1 {print} END {exit NR == 0}' || {
  echo 'containerd has no pause image' >&2
  exit 1
}

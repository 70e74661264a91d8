# shellcheck shell=sh
# The image of the pods' sandboxes is on every node, and the kubelet never deletes it.
. ../../observe/host/runtime-kind.sh
of_containerd() {
  ctr=$(ctr_program)
  "$ctr" -n k8s.io containers ls 'labels."io.cri-containerd.kind"==sandbox' | awk 'NR > 1 && $2 ~ /\// {print $2}' | sort | uniq -c |
    sort -rn | awk '{print $2}'
  "$ctr" -n k8s.io images ls -q | grep '/pause[^/]*:[^:]*$' | grep -v @
}
of_any_runtime() { crictl images | awk '$1 ~ /\/pause[^\/]*$/ && $2 != "<none>" {print $1 ":" $2}'; }
# CRI-O starts most sandboxes without it, and may not have pulled it yet.
of_crio() { crio config 2>/dev/null | sed -n 's/^[# ]*pause_image *= *"\(..*\)".*/\1/p'; }
first() { awk 'NR == 1 {print} END {exit NR == 0}'; }
of_containerd | first || of_any_runtime | first || of_crio | first || {
  echo 'the container runtime has no pause image' >&2
  exit 1
}

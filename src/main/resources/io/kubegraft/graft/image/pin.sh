# shellcheck shell=sh
# Pins $image, so that no kubelet deletes it, and unpins the other tags of its repository that have our $mark.
# The mark comes last: it tells that all is done.
: "${image?}" "${mark?}"
set -e
ours=$(ctr -n k8s.io images ls -q "labels.\"$mark\"")
for other in $ours; do
  [ "${other%:*}" != "${image%:*}" ] || ctr -n k8s.io images label "$other" io.cri-containerd.pinned= "$mark="
done
ctr -n k8s.io images label "$image" io.cri-containerd.pinned=pinned "$mark=true"

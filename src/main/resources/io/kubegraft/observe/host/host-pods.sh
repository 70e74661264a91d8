# shellcheck shell=sh
# host_pods: prints `UID NAMESPACE/NAME` for each pod that the kubelet keeps logs of. Only the UIDs of pods from the API
# have dashes.
host_pods() (
  for logs in /var/log/pods/*_*_*-*; do echo "${logs##*/}"; done |
    sed -n 's#^\([a-z0-9-]*\)_\([a-z0-9.-]*\)_\([0-9a-f]*-[0-9a-f-]*\)$#\3 \1/\2#p'
)

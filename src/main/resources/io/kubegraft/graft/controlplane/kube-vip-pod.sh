# shellcheck shell=sh disable=SC2013
. ../../observe/host/processes.sh

# The processes of kube-vip's DaemonSet: in a pod that is not static, and in this host's own network.
kube_vip_pod() (
  for found in $(grep -ls kube-vip /proc/[0-9]*/cmdline); do
    pid=${found%/cmdline}
    pid=${pid##*/}
    if is_program "$pid" kube-vip && [ -n "$(pod_uid "$pid")" ] && [ -z "$(static_uid "$pid")" ] &&
      [ "$(readlink "/proc/$pid/ns/net")" = "$(readlink /proc/self/ns/net)" ]; then
      echo "$pid"
    fi
  done
)

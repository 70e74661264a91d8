# shellcheck shell=sh
# `kubeadm join "$@"`, for $seconds at most. After a failure logs follow, below the line $heading.
: "${seconds?}" "${heading?}"
. ../../observe/host/runtime-kind.sh
. ../step/control-plane-logs.sh
timeout "$seconds" "$(kubeadm_program)" join "$@" 2>&1
code=$?
if [ $code -ne 0 ]; then
  echo "$heading"
  control_plane_logs etcd kube-apiserver
fi
exit $code

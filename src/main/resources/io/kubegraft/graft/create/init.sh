# shellcheck shell=sh
# Starts the first control plane. Each of these phases can run again. After a failure, logs follow the line $heading.
# $skip names more phases to skip, each after a comma.
: "${config?}" "${heading?}" "${skip?}"
. ../step/control-plane-logs.sh
. ../step/lock-files.sh
lock_files
systemctl --quiet enable kubelet.service || exit
systemctl reset-failed kubelet.service 2>/dev/null
if ! kubeadm init --config "$config" --skip-token-print --skip-phases="preflight,certs,kubeconfig,addon,show-join-command$skip" 2>&1; then
  echo "$heading"
  control_plane_logs kube-apiserver kube-controller-manager kube-scheduler
  exit 1
fi
set -e
# Each join gets a token of its own.
kubectl --kubeconfig /etc/kubernetes/admin.conf -n kube-system delete secret --field-selector type=bootstrap.kubernetes.io/token >/dev/null
install -d -m 0700 /root/.kube
# An earlier file may be the operator's only access to another cluster.
[ ! -e /root/.kube/config ] || cmp -s /etc/kubernetes/admin.conf /root/.kube/config ||
  mv /root/.kube/config "/root/.kube/config.$(date -u +%Y%m%dT%H%M%SZ)"
install -m 0600 /etc/kubernetes/admin.conf /root/.kube/config

# shellcheck shell=sh
# Ends a host's control plane and etcd's pod in order, so that their clients go elsewhere at once. For a script that
# systemd runs: it must come to servers_back, or to a boot.
. ../../observe/host/processes.sh
units=
servers_away() {
  units=kubelet.service
  if systemctl is-active --quiet keepalived.service; then units="$units keepalived.service"; fi
  for unit in $units; do systemctl stop "$unit"; done
  for pod in kube-vip kube-scheduler kube-controller-manager kube-apiserver etcd; do end_pod $pod 30; done
}
servers_back() { for unit in $units; do systemctl start "$unit"; done; }

# shellcheck shell=bash
# shellcheck disable=SC2154 # make/start.sh sets them.
# The starting cluster as Kubespray leaves it. make/start.sh calls these, in this order.

# Which archives of images a host of that role gets. Kubespray brings every image of Kubernetes to every node.
made_images() {
  local names=(pause kube-proxy lab-cni busybox coredns kube-apiserver kube-controller-manager kube-scheduler)
  [ "$1" != worker ] || names+=(nginx)
  printf '%s.tar\n' "${names[@]}"
}

# Before the hosts boot for the first time.
made_files() {
  local host
  etcd_certificates "$work/etcd" "$LAB_CONTROL_PLANE" "${LAB_CLUSTER[@]}"
  for host in "${LAB_CLUSTER[@]}"; do host_cluster_files "$dest/$host/upper" "$host" "$(role_of "$host")" "$work/etcd"; done
}

made_host() { guest "$1" prepare "$(role_of "$1")"; }

# Everything that the cluster is to run besides comes on standard input.
made_control_plane() {
  host_sh "$LAB_CONTROL_PLANE" bash -c "$(cat "$FILES/guest/init.sh")"
}

made_objects() {
  cat "$FILES/cluster/lab-cni.yml"
  sed "s/@COREDNS@/$ERA_COREDNS/" "$FILES/cluster/coredns.yml"
  cat "$FILES/cluster/web.yml"
}

made_worker() { guest "$1" join "$2" "$3"; }

# A worker's kubelet shows its nginx-proxy to the API only when it starts with the API in reach, or minutes later.
made_all() {
  local host
  for host in "${LAB_WORKERS[@]}"; do host_sh "$host" systemctl restart kubelet.service; done
  wait_until 180 is_ready "${#LAB_WORKERS[@]}"
}

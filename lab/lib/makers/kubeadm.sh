# shellcheck shell=bash
# shellcheck disable=SC2154 # make/start.sh sets them.
# The starting cluster as somebody makes it by hand: programs from packages, `kubeadm init` with nothing but the networks,
# two joins. etcd runs in a pod, and the API has no address but the first host's. make/start.sh calls these, in this order.

made_images() {
  local names=(pause kube-proxy lab-cni busybox coredns)
  # An image that workloads use, and a local proxy can.
  [ "$1" != worker ] || names+=(nginx)
  [ "$1" = worker ] || names+=(etcd kube-apiserver kube-controller-manager kube-scheduler)
  printf '%s.tar\n' "${names[@]}"
}

made_files() { kubeadm_files; }

kubeadm_files() {
  local host tree=$work/tree
  packages_make "$work/packages"
  cp -r "$FILES/kubeadm/common" "$tree"
  render "$tree" "PAUSE=$ERA_PAUSE"
  for host in "${LAB_CLUSTER[@]}"; do cp -r "$tree/." "$dest/$host/upper/"; done
}

made_host() { kubeadm_host "$1"; }

kubeadm_host() {
  echo "== $1: packages"
  tar -C "$work/packages" -cf - . | host_sh "$1" bash -c "$(cat "$FILES/guest/packages.sh")"
}

made_control_plane() {
  local config=$work/kubeadm.yaml version=v1beta4
  [ "$ERA" != 1.30 ] || version=v1beta3
  sed -e "${LAB_ENDPOINT:+s/^kubernetesVersion:.*/&\ncontrolPlaneEndpoint: $LAB_ENDPOINT/}" \
    -e "s/@ADDRESS@/$(host_address "$LAB_CONTROL_PLANE")/; s/@KUBERNETES@/$ERA_KUBERNETES/; s/@ETCD@/${ERA_ETCD#v}-0/" \
    -e "s/@COREDNS@/$ERA_COREDNS/; s/@KUBEADM@/$version/; s/@KUBELET@/$ERA_KUBELET/" "$FILES/kubeadm/init.yaml" >"$config"
  { cat "$config"; printf '\n@objects@\n'; cat; } | host_sh "$LAB_CONTROL_PLANE" bash -c "$(cat "$FILES/guest/kubeadm-init.sh")"
}

made_objects() { cat "$FILES/cluster/lab-cni.yml" "$FILES/cluster/web.yml"; }

made_worker() {
  host_sh "$1" kubeadm join "${LAB_ENDPOINT:-$(host_address "$LAB_CONTROL_PLANE"):6443}" --token "$2" --discovery-token-ca-cert-hash "sha256:$3" \
    --ignore-preflight-errors=SystemVerification
}

made_all() { :; }

# shellcheck shell=bash
# shellcheck disable=SC2154 # make/start.sh sets them.
# The starting cluster as Kubespray leaves it at a site with a proxy, a resolver and a registry of its own, and as its
# people have changed it since. make/start.sh calls these, in this order.

# shellcheck source=kubespray.sh
. "$LAB_DIR/lib/makers/kubespray.sh"
# shellcheck source=../site.sh
. "$LAB_DIR/lib/site.sh"

made_images() {
  local names=(pause kube-proxy flannel busybox coredns metrics-server kube-apiserver kube-controller-manager kube-scheduler)
  [ "$1" != worker ] || names+=(nginx)
  printf '%s.tar\n' "${names[@]}"
}

made_files() {
  local host upper
  etcd_certificates "$work/etcd" "$LAB_CONTROL_PLANE" "${LAB_CLUSTER[@]}"
  for host in "${LAB_CLUSTER[@]}"; do
    upper=$dest/$host/upper
    host_cluster_files "$upper" "$host" "$(role_of "$host")" "$work/etcd"
    site_node_files "$upper"
  done
  site_control_plane_files "$dest/$LAB_CONTROL_PLANE/upper"
  # Not in the base: flavours are made on that, with this machine's resolver and mirror.
  for host in "${LAB_HOSTS[@]}"; do
    cp -r "$FILES/site/every-host/." "$dest/$host/upper/"
    rm -f "$dest/$host"/upper/etc/resolv.conf*
    ln -s ../run/systemd/resolve/stub-resolv.conf "$dest/$host/upper/etc/resolv.conf"
  done
}

site_node_files() {
  local upper=$1 ca=$CACHE/$SITE_SERVICES/tls/ca.crt
  cp -r "$FILES/site/node/." "$upper/"
  sed -i 's|^resolvConf: .*|resolvConf: "/run/systemd/resolve/resolv.conf"|' "$upper/etc/kubernetes/kubelet-config.yaml"
  install -D -m 0640 "$FILES/site/hosts.toml" "$upper/etc/containerd/certs.d/$SITE_REGISTRY:5000/hosts.toml"
  install -D -m 0644 "$ca" "$upper/etc/ssl/site/registry-ca.pem"
  install -D -m 0644 "$ca" "$upper/usr/local/share/ca-certificates/site-ca.crt"
  echo "$LAB_CONTROLLER $SITE_REGISTRY" >>"$upper/etc/hosts"
}

# kube_encrypt_secret_data, kubernetes_audit and kube_proxy_mode: nftables.
site_control_plane_files() {
  local config=$1/etc/kubernetes/kubeadm-config.yaml from=$FILES/site/control-plane
  install -D -m 0640 "$from/apiserver-audit-policy.yaml" "$1/etc/kubernetes/audit-policy/apiserver-audit-policy.yaml"
  sed "s|@SECRET@|$(openssl rand -base64 32)|" "$from/secrets_encryption.yaml" | install -m 0640 /dev/stdin "$1/etc/kubernetes/ssl/secrets_encryption.yaml"
  sed -i -e "/^    value: \"etcd3\"$/r $from/extra-args.yaml" -e "\|^apiServer:|,\|^  certSANs:|{\|^  extraVolumes:|r $from/extra-volumes.yaml" -e '}' \
    -e 's/^mode: iptables$/mode: nftables/' "$config"
}

made_objects() {
  cat "$FILES"/site/cluster/*.yml "$FILES/cluster/web.yml"
  sed "s/@COREDNS@/$ERA_COREDNS/" "$FILES/cluster/coredns.yml"
}

made_all() {
  local host
  site_up
  for host in "${LAB_CLUSTER[@]}"; do host_sh "$host" bash -s -- "${SITE_PACKAGES[@]}" <"$FILES/site/guest/packages.sh"; done
  for host in "${LAB_WORKERS[@]}"; do host_sh "$host" systemctl restart kubelet.service; done
  wait_until 180 is_ready "${#LAB_WORKERS[@]}"
  for host in "${LAB_CLUSTER[@]}"; do host_sh "$host" bash -s <"$FILES/site/guest/remove-pods.sh"; done
}

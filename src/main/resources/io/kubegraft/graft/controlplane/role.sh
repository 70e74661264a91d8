# shellcheck shell=sh
# Adds and removes the parts of a control plane on a live node. The directory $saved holds the node's local proxy meanwhile.
: "${certificates?}" "${saved?}"
. ../../observe/host/processes.sh
set -e
manifests=/etc/kubernetes/manifests

stop_control_plane() {
  # Only the manifest says where the keys for Secrets are.
  encryption=$(sed -n 's/^ *- *--encryption-provider-config=//p' $manifests/kube-apiserver.yaml 2>/dev/null) || :
  [ -z "$encryption" ] || { mkdir -p "$saved" && echo "$encryption" >"$saved/encryption"; }
  for name in kube-scheduler kube-controller-manager kube-apiserver; do rm -f "$manifests/$name.yaml"; done
  for name in kube-scheduler kube-controller-manager kube-apiserver; do end_pod $name 30; done
}

# kubeadm keeps what exists, even if it names an old address.
forget_own_certificates() {
  cd /etc/kubernetes
  if cmp -s admin.conf /root/.kube/config; then rm -f /root/.kube/config; fi
  # A container that starts just as its kubeconfig is deleted leaves a directory of that name.
  rm -rf admin.conf* super-admin.conf* controller-manager.conf* scheduler.conf* \
    "$certificates"/apiserver* "$certificates"/front-proxy-client*
}

stop_local_proxy() {
  for manifest in "$manifests"/nginx-proxy.y*ml "$manifests"/haproxy.y*ml; do
    [ ! -e "$manifest" ] || mv "$manifest" "$saved/"
  done
  if ls "$saved"/nginx-proxy.y*ml >/dev/null 2>&1 && [ -e /etc/nginx/nginx.conf ]; then mv /etc/nginx/nginx.conf "$saved/"; fi
  if ls "$saved"/haproxy.y*ml >/dev/null 2>&1 && [ -e /etc/haproxy/haproxy.cfg ]; then mv /etc/haproxy/haproxy.cfg "$saved/"; fi
}

start_local_proxy() {
  [ ! -e "$saved/nginx.conf" ] || { mkdir -p /etc/nginx && mv "$saved/nginx.conf" /etc/nginx/; }
  [ ! -e "$saved/haproxy.cfg" ] || mv "$saved/haproxy.cfg" /etc/haproxy/
  for manifest in "$saved"/*.y*ml; do
    [ ! -e "$manifest" ] || { mv "$manifest" $manifests/ && echo local-proxy; }
  done
}

# If kubegraft dies before kubeadm has written the API server's manifest, kube-proxy and the pod network need the proxy again.
fall_back() {
  sleep 60
  while [ -n "$(main_processes kubeadm)" ]; do sleep 5; done
  [ -e $manifests/kube-apiserver.yaml ] || start_local_proxy
}

cancel_fallback() { systemctl stop kubegraft-promote.service 2>/dev/null || :; }

# Deletes what would let a worker act as the cluster's administrator, or read its Secrets.
delete_keys() {
  cd /etc/kubernetes
  ca=$(grep -h certificate-authority-data: admin.conf 2>/dev/null | head -n 1)
  if [ -n "$ca" ] && grep -qF "$ca" /root/.kube/config 2>/dev/null &&
    [ "$(grep -c '^[- ]*server:' /root/.kube/config)" = 1 ]; then rm -f /root/.kube/config; fi
  forget_own_certificates
  [ ! -s "$saved/encryption" ] || rm -f "$(cat "$saved/encryption")"*
  systemctl disable --now k8s-certs-renew.timer 2>/dev/null || :
  rm -rf "$certificates"/ca.key* "$certificates"/sa.* "$certificates"/front-proxy-ca* "$certificates"/secrets_encryption.yaml* \
    kubeadm-config.yaml* kubeadm-controlplane.yaml* kube-apiserver.yaml* tmp/kubeadm-backup-*
  # A member needs its keys, and so does a pod network that stores its data in etcd.
  if [ -e $manifests/etcd.yaml ]; then echo etcd-member && return; fi
  [ -z "$(main_processes etcd)" ] || return 0
  for user in /etc/etcd.env /etc/etcd-events.env /etc/calico/certs/key.pem /etc/cilium/certs/key.pem; do [ ! -e $user ] || return 0; done
  rm -rf "${certificates:?}/etcd" /etc/ssl/etcd
}

become_worker() {
  cancel_fallback
  stop_control_plane
  start_local_proxy
  delete_keys
  rm -rf "$saved"
}

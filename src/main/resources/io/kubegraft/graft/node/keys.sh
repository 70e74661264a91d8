# shellcheck shell=sh
# Deletes what lets a host that has left act in the cluster's name, or read its Secrets. Runs after kubelet-root.sh.
# What stays tells the next run whose host this is (the CA's certificate), and what is left to end and to unmount.
. ./kubelet-root.sh

# Root's kubeconfig, if it has this cluster alone; its certificate for etcd, if no etcd runs here.
ca=$(grep -h certificate-authority-data: /etc/kubernetes/admin.conf 2>/dev/null | head -n 1)
if [ -n "$ca" ] && grep -qF "$ca" /root/.kube/config 2>/dev/null &&
  [ "$(grep -c '^[- ]*server:' /root/.kube/config)" = 1 ]; then rm -f /root/.kube/config; fi
failed=0
[ -e /etc/etcd.env ] || [ -e /etc/etcd-events.env ] || rm -rf /etc/ssl/etcd || failed=1
# Where Calico or Cilium keep their data in etcd, Kubespray makes hard links to that certificate and its key.
rm -rf /etc/calico/certs /etc/cilium/certs || failed=1
rm -rf "${kubelet:?}/pki" "${root:?}/pki" || failed=1
[ ! -f /etc/kubernetes/kubelet.conf ] || sed -i '/client-key-data:/d; /token:/d' /etc/kubernetes/kubelet.conf || failed=1
if [ -d /etc/kubernetes/ ]; then
  find /etc/kubernetes/ -type f ! -name ca.crt ! -path /etc/kubernetes/kubelet.conf ! -path /etc/kubernetes/kubelet.env \
    ! -path '/etc/kubernetes/manifests/*' -exec rm -f {} + || failed=1
fi
# The tokens and keys of the pod network's plugin.
if [ -d /etc/cni/net.d/ ]; then
  find /etc/cni/net.d/ -type f ! -name '*.conf' ! -name '*.conflist' -exec rm -f {} + || failed=1
fi
exit $failed

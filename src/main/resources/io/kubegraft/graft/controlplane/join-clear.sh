# shellcheck shell=sh
# Removes what an unfinished join has made. With $stacked that includes the certificates of its etcd.
: "${certificates?}" "${stacked?}"
systemctl stop kubelet.service 2>/dev/null
cd /etc/kubernetes || exit 0
rm -f manifests/kube-apiserver.yaml manifests/kube-controller-manager.yaml \
  manifests/kube-scheduler.yaml kubelet.conf bootstrap-kubelet.conf admin.conf \
  super-admin.conf controller-manager.conf scheduler.conf \
  /var/lib/kubelet/pki/kubelet-client-*
cd "$certificates" 2>/dev/null || exit 0
rm -f apiserver.crt apiserver.key apiserver-kubelet-client.crt \
  apiserver-kubelet-client.key front-proxy-client.crt front-proxy-client.key
[ "$stacked" = false ] || rm -f apiserver-etcd-client.crt apiserver-etcd-client.key etcd/server.crt etcd/server.key \
  etcd/peer.crt etcd/peer.key etcd/healthcheck-client.crt etcd/healthcheck-client.key

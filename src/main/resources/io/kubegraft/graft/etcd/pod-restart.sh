# shellcheck shell=sh
# Gives kubeadm's etcd the manifest $1.
# systemd runs this, so that it comes to its end without kubegraft.
#
# The API server beside it asks no other member, and would let its clients wait: it is ended first. The kubelet is
# stopped meanwhile, or it would start that server again at once. Both manifests are in their folder at all times.
trap 'systemctl start kubelet.service' EXIT
systemctl stop kubelet.service || exit
end_pod kube-apiserver 20
end_pod etcd 150
mv -f "$1" /etc/kubernetes/manifests/etcd.yaml

# shellcheck shell=bash
# On every host of the cluster, before Kubernetes: users, owners, container runtime.
set -euo pipefail
role=$1
groupadd --system kube-cert
useradd --system --gid kube-cert --no-create-home --shell /sbin/nologin --comment 'Kubernetes user' kube
install -d -o kube -g root -m 0755 /usr/libexec/kubernetes /usr/libexec/kubernetes/kubelet-plugins \
  /usr/libexec/kubernetes/kubelet-plugins/volume /usr/libexec/kubernetes/kubelet-plugins/volume/exec
chown kube:root /etc/kubernetes /etc/kubernetes/manifests /usr/local/bin/kubernetes-scripts
chown -R kube:root /opt/cni
if [ "$role" = control-plane ]; then
  useradd --system --user-group --no-create-home --shell /sbin/nologin --comment 'Etcd user' etcd
  install -d -m 0700 /var/lib/etcd
  chown etcd:root /etc/ssl/etcd /etc/ssl/etcd/ssl
  chmod 0600 /etc/ssl/etcd/ssl/*-key.pem
  update-ca-certificates >/dev/null
fi
systemctl daemon-reload
systemctl restart systemd-sysctl.service
systemctl --quiet enable containerd.service kubelet.service
systemctl start containerd.service

# shellcheck shell=bash
# The first control plane: etcd, kubeadm init, and what Kubespray does after it. What the cluster is to run besides
# comes on standard input.
set -euo pipefail
systemctl daemon-reload
systemctl --quiet enable etcd.service
systemctl start etcd.service
sed -i 's/^ETCD_INITIAL_CLUSTER_STATE=new$/ETCD_INITIAL_CLUSTER_STATE=existing/' /etc/etcd.env
systemctl start kubelet.service

kubeadm init --config=/etc/kubernetes/kubeadm-config.yaml --ignore-preflight-errors=all --skip-phases=addon/coredns

export KUBECONFIG=/etc/kubernetes/admin.conf
until kubectl get --raw /readyz >/dev/null 2>&1; do sleep 0.5; done
kubectl apply -f /etc/kubernetes/node-crb.yml -f /etc/kubernetes/k8s-cluster-critical-pc.yml
kubectl apply -f -
# Every node, this one too, reaches the API server through 127.0.0.1:6443.
kubectl -n kube-system get configmap kube-proxy -o yaml | sed 's#server: https://.*#server: https://127.0.0.1:6443#' | kubectl replace -f -
kubectl -n kube-system delete pod -l k8s-app=kube-proxy --force --grace-period=0
install -d -m 0700 /root/.kube
install -m 0600 /etc/kubernetes/admin.conf /root/.kube/config

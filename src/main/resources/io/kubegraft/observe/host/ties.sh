# shellcheck shell=sh
# Which cluster this host's API server and etcd member belong to. Changes nothing, and prints no key.
. ./etcd-kind.sh
digest() { [ ! -s "$2" ] || echo "$1 $(sha256sum <"$2" | cut -d ' ' -f 1)"; }
sed -n 's/^current-context: .*@/name /p' /etc/kubernetes/admin.conf 2>/dev/null
digest trusted "$(sed -n 's/^ *- *--etcd-cafile=//p' /etc/kubernetes/manifests/kube-apiserver.yaml 2>/dev/null)"
# An interrupted `create` may have started etcd, and no API server yet.
[ -e /etc/kubernetes/manifests/kube-apiserver.yaml ] || [ ! -e /etc/kubernetes/kubeadm-config.yaml ] ||
  ! grep -qs '^BOOTSTRAP ' /var/lib/kubegraft/creation || digest trusted /etc/ssl/etcd/ssl/ca.pem
setting() { etcd_settings 2>/dev/null | sed -n "s/^$1=//p" | tail -n 1 | tr -d "\"'"; }
digest member "$(setting ETCD_TRUSTED_CA_FILE)"
data=$(setting ETCD_DATA_DIR)
data=${data:-/var/lib/etcd}
[ ! -d "$data/member" ] || grep -qsx reset "$data/.kubegraft-removing" || echo 'data yes'
exit 0

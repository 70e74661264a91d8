# shellcheck shell=sh
# Prints the name and base64 text of each control plane manifest that the binary $kubeadm makes from $config.
# Then renews the certificates, as `kubeadm upgrade` would.
: "${kubeadm?}" "${config?}" "${stacked?}"
set -eu
umask 077
d=$(mktemp -d /run/kubegraft-manifests.XXXXXX)
trap 'rm -rf "$d"' EXIT
trap 'exit 143' TERM HUP INT
printf '%s\n' "$config" >"$d/config.yaml"
KUBEADM_INIT_DRYRUN_DIR=$d "$kubeadm" init phase control-plane all --dry-run --config "$d/config.yaml" >&2
for name in kube-apiserver kube-controller-manager kube-scheduler; do
  text=$(base64 "$d"/tmp/kubeadm-init-dryrun*/$name.yaml)
  echo "$name $(printf %s "$text" | tr -d '\n')"
done

copied=
! cmp -s /etc/kubernetes/admin.conf /root/.kube/config || copied=yes
names='apiserver apiserver-kubelet-client front-proxy-client admin.conf controller-manager.conf scheduler.conf'
[ "$stacked" = false ] || names="$names apiserver-etcd-client etcd-server etcd-peer etcd-healthcheck-client"
for name in $names; do "$kubeadm" certs renew "$name" --config "$d/config.yaml" >&2; done
[ -z "$copied" ] || cat /etc/kubernetes/admin.conf >/root/.kube/config

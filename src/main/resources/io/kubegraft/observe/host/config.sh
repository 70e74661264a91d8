# shellcheck shell=sh
# Prints configuration files, each as a line `file BASE64 PATH`.
. ./processes.sh
. ./runtime-kind.sh

files() {
  for file; do
    [ -f "$file" ] || continue
    # Most kernel parameters can only be read in one piece, as cat does.
    # shellcheck disable=SC2002
    printf 'file %s %s\n' "$(cat "$file" | base64 | tr -d '\n')" "$file"
  done
}

# A kubelet that is down has the file of its layout.
kubelet_config() {
  tr '\0' ' ' 2>/dev/null <"/proc/$(unit_process kubelet)/cmdline" | sed -n 's/.* --config[= ]\([^ ]*\).*/\1/p' | grep . && return
  for file in /etc/kubernetes/kubelet-config.yaml /var/lib/kubelet/config.yaml; do
    [ ! -f "$file" ] || { echo "$file" && return; }
  done
}

usual_files() {
  kubelet=$(kubelet_config) containerd=$(containerd_config)
  printf 'kubelet %s\ncontainerd %s\n' "$kubelet" "$containerd"
  [ ! -d /var/lib/kubegraft/reconfigure/pending ] || echo 'unconfirmed yes'
  files "$kubelet" "$containerd" /etc/etcd.env /etc/kubernetes/kubeadm-config.yaml /etc/sysctl.d/*.conf \
    /var/lib/kubegraft/reconfigure/ledger.json
  for name in etcd kube-apiserver kube-controller-manager kube-scheduler; do files "/etc/kubernetes/manifests/$name.yaml"; done
}

# shellcheck shell=sh
# Prints the folder of the patches that kubeadm puts onto what it writes here. It need not be there.
patches_folder() {
  {
    for named in /etc/kubernetes/kubeadm-controlplane.yaml /etc/kubernetes/kubeadm-config.yaml; do
      [ ! -r "$named" ] || sed -n '/^patches:/,/directory:/s/^ *directory: *//p' "$named" | tr -d "\"'"
    done
    echo /etc/kubernetes/patches
  } | sed -n 1p
}

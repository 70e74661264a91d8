# shellcheck shell=sh disable=SC2034,SC2020
# Sets kubelet to the real path of /var/lib/kubelet, and root to that of the kubelet's --root-dir: its pods may lie on a
# disk of their own.
kubelet=$(readlink -f /var/lib/kubelet)
root=$(cat /etc/systemd/system/kubelet.service /etc/systemd/system/kubelet.service.d/*.conf \
  /etc/kubernetes/kubelet.env /var/lib/kubelet/kubeadm-flags.env \
  /etc/default/kubelet /etc/sysconfig/kubelet 2>/dev/null |
  tr '=\042\047 ' '\n\n\n\n' | sed -n '/^--root-dir$/{n;p;}' | tail -n 1)
case $root in /?*) root=$(readlink -f "$root") ;; *) root=$kubelet ;; esac

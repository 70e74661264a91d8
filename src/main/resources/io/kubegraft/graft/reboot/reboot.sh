# shellcheck shell=sh
# Ends the boot with the ID $boot, and no later one. systemd runs this.
: "${boot?}"
. ../../observe/host/processes.sh
[ "$(cat /proc/sys/kernel/random/boot_id)" = "$boot" ] || exit 0
touch /run/kubegraft-rebooting
rm -f /run/kubegraft-not-rebooting
# A shutdown may take the network away first. Servers that end in order send their clients elsewhere at once.
stopped=
if [ -n "$(pod_processes kube-apiserver)$(pod_processes etcd)" ]; then
  stopped=kubelet.service
  if systemctl is-active --quiet keepalived.service; then stopped="$stopped keepalived.service"; fi
  # shellcheck disable=SC2086
  systemctl stop $stopped
  for pod in kube-vip kube-scheduler kube-controller-manager kube-apiserver etcd; do end_pod $pod 30; done
fi
systemctl reboot && exit
[ "$(systemctl is-system-running)" != stopping ] || exit 0
for unit in $stopped; do systemctl start "$unit"; done
mv /run/kubegraft-rebooting /run/kubegraft-not-rebooting

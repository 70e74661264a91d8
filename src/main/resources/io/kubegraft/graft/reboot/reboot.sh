# shellcheck shell=sh
# Ends the boot with the ID $boot, and no later one. systemd runs this.
: "${boot?}"
. ../step/servers-away.sh
[ "$(cat /proc/sys/kernel/random/boot_id)" = "$boot" ] || exit 0
touch /run/kubegraft-rebooting
rm -f /run/kubegraft-not-rebooting
# A shutdown may take the network away first.
if [ -n "$(pod_processes kube-apiserver)$(pod_processes etcd)" ]; then servers_away; fi
systemctl reboot && exit
[ "$(systemctl is-system-running)" != stopping ] || exit 0
servers_back
mv /run/kubegraft-rebooting /run/kubegraft-not-rebooting

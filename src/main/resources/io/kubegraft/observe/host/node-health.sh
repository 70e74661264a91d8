# shellcheck shell=sh
# What may keep this node's kubelet from working, one fact a line. Changes nothing.
. ./runtime-kind.sh
state() {
  said=$(systemctl show -p LoadState -p ActiveState "$1.service" 2>/dev/null)
  case $said in *LoadState=not-found*) echo missing ;; *) echo "$said" | sed -n 's/^ActiveState=//p' ;; esac
}
last_error() {
  journalctl -u "$1.service" -n 100 --no-pager -o cat 2>/dev/null |
    grep -E '^[EF][0-9]{4} |^Error: |^containerd: |level=fatal' | tail -n 1 | sed 's/^[EF][0-9]\{4\} [^]]*\] //' | cut -c 1-300
}
for unit in kubelet containerd; do
  echo "$unit $(state $unit)"
  echo "$unit-error $(last_error $unit)"
done
program=$(kubelet_program)
[ -z "$program" ] || [ -x "$program" ] || echo "no-binary $program"
for path in /etc/kubernetes/kubelet.conf /var/lib/kubelet/pki/* /etc/kubernetes/manifests/* /var/lib/etcd/member /etc/etcd.env; do
  [ ! -e "$path" ] || echo 'configured yes'
done
echo "addresses $(ip -o address show 2>/dev/null | sed -n 's/.* inet6\{0,1\} \([^/ ]*\).*/\1/p' | tr '\n' ' ')"
# A rescue or installer system looks blank, while the disks are intact.
case $(awk '$2 == "/" { type = $3 } END { print type }' /proc/mounts 2>/dev/null) in
  overlay | aufs | tmpfs | rootfs | squashfs | nfs*) systemd-detect-virt --container --quiet 2>/dev/null || echo 'temporary-root yes' ;;
esac
echo "uuid $(cat /sys/class/dmi/id/product_uuid 2>/dev/null)"
for path in /var/lib/kubelet /var/lib/containerd /var/log; do
  df -Pk "$path" 2>/dev/null | tail -n +2 | { read -r _ _ _ free _ mount && [ "$free" -lt 16384 ] && echo "full $mount"; }
  # File systems without a fixed number of inodes report a total of 0.
  df -Pi "$path" 2>/dev/null | tail -n +2 | { read -r _ all _ free _ mount && [ "$all" != 0 ] && [ "$free" = 0 ] && echo "full $mount"; }
done
exit 0

# shellcheck shell=sh disable=SC2015
# Whether this host asks for a reboot, and what would keep it from coming back. One fact a line, its parts between tabs.
. ./etcd-kind.sh
fact() { printf '%s\t%s\t%s\n' "$1" "$2" "${3:-}"; }
fact boot "$(cat /proc/sys/kernel/random/boot_id)"
fact now "$(date +%s)"
[ ! -e /run/kubegraft-rebooting ] || fact going yes
! systemctl is-active --quiet kubegraft-run.service || fact busy yes

for mark in /run/reboot-required /run/reboot-needed; do [ ! -e $mark ] || fact required "it has $mark"; done
if command -v needs-restarting >/dev/null && timeout 30 needs-restarting -r 2>/dev/null | grep -q 'Reboot is required'; then
  fact required "needs-restarting says so"
fi
# Debian without unattended-upgrades, and Red Hat without dnf-utils, leave no mark.
for kernel in /boot/vmlinuz-*; do
  if [ -f "$kernel" ] && [ "$(stat -c %Z "$kernel")" -gt "$(sed -n 's/^btime //p' /proc/stat)" ]; then fact required "$kernel is newer than its boot"; fi
done

# By itself, or through a socket or another service that does.
starts_at_boot() {
  [ "$(systemctl is-enabled "$1" 2>/dev/null)" != masked ] || return 1
  for by in "$1" $(systemctl show -p WantedBy -p RequiredBy -p TriggeredBy "$1" | sed 's/^[^=]*=//'); do
    case $by:$(systemctl is-enabled "$by" 2>/dev/null) in *.target:*) ;; *:enabled | *:generated | *:alias) return 0 ;; esac
  done
  ls /usr/lib/systemd/system/*.target.wants/"$1" >/dev/null 2>&1
}
for name in ssh sshd containerd crio kubelet etcd etcd-events keepalived haproxy; do
  systemctl is-active --quiet $name.service || continue
  starts_at_boot $name.service || fact obstacle "$name.service runs, but does not start at boot" "systemctl unmask $name.service; systemctl enable $name.service"
  program=$(unit_program $name.service)
  [ -z "$program" ] || [ -x "$program" ] || fact obstacle "$program of $name.service is gone" "systemctl cat $name.service"
done

if [ -e /etc/etcd-events.env ] && systemctl is-enabled --quiet etcd-events.service; then
  (export_etcd_variables "$(env_file /etc/etcd-events.env)" &&
    ETCDCTL_API=3 etcdctl --cacert "${ETCD_TRUSTED_CA_FILE:?}" --cert "${ETCD_CERT_FILE:?}" \
    --key "${ETCD_KEY_FILE:?}" --endpoints "${ETCD_ADVERTISE_CLIENT_URLS:?}" endpoint health --cluster) >/dev/null 2>&1 ||
    fact obstacle "not all members of the etcd for events are healthy" "systemctl status etcd-events --no-pager"
fi

kubelet=$(unit_process kubelet)
accepts_swap() {
  words=$(tr '\0' '\n' <"/proc/$kubelet/cmdline" | tr '=' '\n')
  echo "$words" | sed -n '/^--fail-swap-on$/{n;p;}' | grep -qi '^f' ||
    echo "$words" | sed -n '/^--config\(-dir\)\{0,1\}$/{n;p;}' | xargs grep -rqsiE '^[^#]*failSwapOn"?: *false' /dev/null
}
is_there() {
  case $1 in
    /dev/root) ;;
    /dev/*) [ -e "$1" ] ;;
    UUID=* | LABEL=* | PARTUUID=* | PARTLABEL=*) ! command -v findfs >/dev/null || findfs "$1" >/dev/null 2>&1 ;;
  esac
}
{ cat /etc/fstab 2>/dev/null; echo; } | tr -d '\r"' | while read -r device place kind options _; do
  case $device in '' | '#'*) continue ;; esac
  case ,$options, in *,noauto,*) continue ;; esac
  device=$(printf %b "$device")
  if [ "$kind" = swap ]; then
    # Kubespray masks swap.target, and leaves the line.
    [ -n "$kubelet" ] && is_there "$device" && [ "$(systemctl is-enabled swap.target 2>/dev/null)" != masked ] || continue
    case $device in /*) [ -e "$device" ] || continue ;; esac
    accepts_swap || fact obstacle "/etc/fstab turns on the swap $device, and then the kubelet does not start" "systemctl mask swap.target"
  else
    case ,$options,$place in *,nofail,* | *,_netdev,* | *,x-systemd.automount,* | *,/) continue ;; esac
    is_there "$device" || fact obstacle "/etc/fstab mounts $device on $place, which is not there: the boot would stop" "findmnt --verify"
  fi
done
if ! systemd-detect-virt --quiet --container; then
  for folder in /var/lib/kubelet /var/lib/containerd $(etcd_settings 2>/dev/null | sed -n 's/^ETCD_DATA_DIR=//p' | tr -d "\"'"); do
    place=$(findmnt -n -t nozfs -o TARGET -T "$folder" 2>/dev/null | head -n 1)
    [ "${place:-/}" != / ] && ! findmnt --fstab "$place" >/dev/null || continue
    systemctl cat "$(systemd-escape -p --suffix=mount "$place")" >/dev/null 2>&1 || fact caution "$place is mounted, but neither /etc/fstab nor a unit mounts it at boot"
  done
fi

[ -n "$kubelet" ] || exit 0
runs=$("/proc/$kubelet/exe" --version 2>/dev/null | cut -d . -f 1,2)
starts=$("$(kubelet_program)" --version 2>/dev/null | cut -d . -f 1,2)
case $runs:$starts in Kubernetes*:Kubernetes*)
  [ "$runs" = "$starts" ] || fact obstacle "its kubelet is of $runs, and would come back as one of $starts" "ls -l $(kubelet_program)" ;;
esac
for package in kubelet containerd containerd.io; do
  if dpkg-query -W -f '${Status}' $package 2>/dev/null | grep -q '^install ok installed'; then
    fact unheld $package
  elif rpm -q $package >/dev/null 2>&1 && ! grep -rqsE "^(exclude.*)?${package%let}" /etc/yum.repos.d /etc/dnf /etc/yum; then
    fact unheld $package
  fi
done

#!/usr/bin/env bash
# Runs a host on user-mode Linux. boot-host.sh calls it in the host's cgroups and mount namespace, with the host's files
# mounted at ROOT. The first boot copies them to a disk image, which holds all later changes.
# Usage: boot-kernel.sh HOST ROOT
set -euo pipefail
LAB_DIR=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
# shellcheck source=common.sh
. "$LAB_DIR/lib/common.sh"
# shellcheck source=network.sh
. "$LAB_DIR/lib/network.sh"
host=$1 root=$2 netns=$(netns_of "$1") disk=$RUN/$1/disk

if [ ! -e "$disk" ]; then
  rm -f "$disk.new"
  mkfs.ext4 -q -E lazy_journal_init -d "$root" "$disk.new" 20G
  mv "$disk.new" "$disk"
fi
install -D -m 0755 "$LAB_DIR/files/own-kernel/init" "$root/lab/init"
touch "$root/lab/disk"
mount --bind "$disk" "$root/lab/disk"
# The kernel keeps its memory in a file there.
mount -t tmpfs -o size=4g tmpfs "$root/tmp"

# The kernel reads the link with a raw socket, so this machine's own stack must not respond on it.
ip -n "$netns" address flush dev eth0
ip -n "$netns" link set eth0 arp off
ip netns exec "$netns" sysctl -qe -w net.ipv6.conf.eth0.disable_ipv6=1

# Each system call switches between two processes, which is much faster on one CPU. The control plane shares none.
mapfile -t cpus < <(taskset -cp $$ | sed 's/.*: //' | tr , '\n' | while IFS=- read -r first last; do seq "$first" "${last:-$first}"; done)
cpu=${cpus[0]}
[[ $host = "$LAB_CONTROL_PLANE" || ${#cpus[@]} = 1 ]] || cpu=${cpus[1 + ${host#k8s-node} % (${#cpus[@]} - 1)]}

# No exec: the lab takes this script's child for the host, as with systemd-nspawn. A reboot keeps that process.
ulimit -c 0
TMPDIR=$root/tmp nsenter --net="/run/netns/$netns" taskset -c "$cpu" "$root/boot/linux" \
  mem=3G ncpus=1 seccomp=on lsm=apparmor rootfstype=hostfs "hostfs=$root" rw init=/lab/init "uml_dir=$root/tmp" \
  con=null con0=null,fd:1 "vec0:transport=raw,ifname=eth0,mac=$(host_mac "$host"),depth=64,gro=1" \
  "lab_address=$(host_address "$host")" "lab_gateway=$LAB_CONTROLLER"

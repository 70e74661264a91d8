#!/usr/bin/env bash
# Becomes one host: joins its cgroups, mounts its file system (in the mount namespace that this was started in, so
# that the mounts end with the host) and turns into systemd-nspawn. Called by host_boot only.
set -euo pipefail
host=$1 netns=$2 cgroups=$3 lower=$4 upper=$5 work=$6 containerd=$7 root=$8
shift 8
for cgroup; do echo $$ >"$cgroup/cgroup.procs"; done

# The newer mount API limits an option to 255 bytes, which three layers can exceed.
LIBMOUNT_FORCE_MOUNT2=always mount -t overlay "kubegraft-lab-$host" -o "lowerdir=$lower,upperdir=$upper,workdir=$work" "$root"
[ ! -e "$root/boot/linux" ] || exec bash "$(dirname "${BASH_SOURCE[0]}")/boot-kernel.sh" "$host" "$root"

# A reboot would wait minutes for a user's manager, whose end a container's systemd doesn't notice on version 1, and for the
# lab's pods of shell and their shims, which ignore SIGTERM.
units=$root/usr/lib/systemd/system
mkdir -p "$units/user@.service.d" "$units/cri-containerd-.scope.d" "$units/systemd-reboot.service.d"
printf '[Service]\nTimeoutStopSec=1s\n' >"$units/user@.service.d/lab.conf"
printf '[Scope]\nTimeoutStopSec=2s\n' >"$units/cri-containerd-.scope.d/lab.conf"
printf '[Service]\nType=oneshot\nExecStart=-/usr/bin/pkill -KILL -x "containerd-shim|lab-cni"\n' >"$units/systemd-reboot.service.d/lab.conf"

# SYSTEMD_SECCOMP: runc must join a session keyring. API_VFS_WRITABLE: kubelet and sysctl write to /proc/sys.
# /var/lib/containerd is a plain folder: overlayfs cannot use a folder on an overlay as its upper one.
binds=(--bind-ro=/dev/kmsg "--bind=$containerd:/var/lib/containerd")
[ ! -e /dev/fuse ] || binds+=(--bind=/dev/fuse)
# A systemd of 2024 or later boots on version 1 only when it is told so in these words.
words=()
[ "$cgroups" = 2 ] || words=(systemd.unified_cgroup_hierarchy=0 SYSTEMD_CGROUP_ENABLE_LEGACY_FORCE=1)
exec env -i PATH="$PATH" TERM=dumb SYSTEMD_SECCOMP=0 SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=$((cgroups == 2)) SYSTEMD_NSPAWN_API_VFS_WRITABLE=yes \
  systemd-nspawn --quiet --register=no --keep-unit --boot --directory="$root" --machine="$host" \
  --network-namespace-path="/run/netns/$netns" --capability=all "${binds[@]}" --resolv-conf=off --timezone=off \
  --link-journal=no --console=pipe "${words[@]}"

# shellcheck shell=sh
# Who listens on the port $port, and in which pod's control group.
: "${port?}"
. ../../observe/host/processes.sh
hex=$(printf '%04X' "$port")
# Sockets as the kernel's tables and /proc/PID/fd name them.
sockets() {
  grep -h ":$hex [0-9A-F]*:0000 0A " /proc/net/tcp /proc/net/tcp6 2>/dev/null |
    while read -r _ _ _ _ _ _ _ _ _ inode _; do echo "socket:[$inode]"; done
}
listens() {
  fds=$(ls -l "/proc/$1/fd" 2>/dev/null)
  for s in $(sockets); do
    case $fds in *"$s"*) return 0 ;; esac
  done
  return 1
}
# The parent of its container's group.
pod() {
  found=
  for at in $(control_groups "$1"); do
    at=${at%/*}
    case ${at##*/} in *pod*) [ ! -d "$at" ] || found=$found:$at ;; esac
  done
  echo "${found:-:}"
}

# shellcheck shell=sh disable=SC2154,SC2031
# Given: processes.sh, uid (of the pod), script (for bash). The script runs in the pod's network namespace, with the host's programs:
# the pause image has none.
. ../../observe/host/processes.sh
for program in bash nsenter timeout ip; do
  command -v "$program" >/dev/null || {
    echo "the host has no $program" >&2
    exit 1
  }
done
own=$(readlink /proc/self/ns/net)
pid=$(uid_processes "$uid" | while read -r each; do
  if [ "$(readlink "/proc/$each/ns/net")" != "$own" ] && [ -r "/proc/$each/root/etc/resolv.conf" ]; then
    echo "$each"
    break
  fi
done)
[ -n "$pid" ] || {
  echo "the smoke test pod has no process in its own network namespace" >&2
  exit 1
}
resolver=$(awk '$1 == "nameserver" {print $2; exit}' "/proc/$pid/root/etc/resolv.conf")
exec nsenter -t "$pid" -n bash -c "$script" trial "$resolver"

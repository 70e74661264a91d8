#!/usr/bin/env bash
# Starts a host, and is its firmware: when it reboots, it is switched on again. Stays outside the host's cgroups and
# mounts. Called by host_boot only, with the pid file and the arguments of boot-host.sh.
set -euo pipefail
lib=$(dirname "${BASH_SOURCE[0]}") file=$1 host=$2
shift
# shellcheck source=/dev/null
. "$lib/hosts.sh"
unshare --mount --propagation private bash "$lib/boot-host.sh" "$@" &
pid_stamp $! >"$file"
code=0
wait $! || code=$?
# With this code systemd-nspawn asks to be started again.
if [ $code = 133 ]; then exec "$lib/../lab" on "$host"; fi

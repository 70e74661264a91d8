# shellcheck shell=sh
# `PROGRAM VARIABLE=VALUE` for the kubelet and for kube-proxy, if it runs with a proxy for https: the variable that Go
# reads for the exceptions. The proxy's address is not printed: it may hold a password.
. ./processes.sh

exceptions() {
  variables=$(tr '\0' '\n' 2>/dev/null <"/proc/$2/environ") || return 0
  printf '%s\n' "$variables" | grep -qE '^(HTTPS_PROXY|https_proxy)=.' || return 0
  printf '%s %s\n' "$1" "$(printf '%s\n' "$variables" | grep '^NO_PROXY=.' ||
    printf '%s\n' "$variables" | grep '^no_proxy=.' || echo NO_PROXY=)"
}

for pid in $(unit_process kubelet); do exceptions kubelet "$pid"; done
# The process, not its DaemonSet: variables also come from ConfigMaps, Secrets and webhooks.
for logs in /var/log/pods/kube-system_kube-proxy-*_*; do
  [ -d "$logs" ] || continue
  for pid in $(uid_processes "${logs##*_}"); do
    if is_program "$pid" kube-proxy; then exceptions kube-proxy "$pid"; fi
  done
done

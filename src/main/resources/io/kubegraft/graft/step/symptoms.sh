# shellcheck shell=sh
# What fails on this node, one fact a line. Changes nothing, and needs neither the API nor the container runtime.
# $pods: a regular expression for the names of the pods to look at, without their suffixes; empty for none.
# $seconds: how far back to read the kubelet's log.
: "${pods?}" "${seconds?}"
. ./log-filter.sh

journal() { journalctl --quiet --no-pager -o short-unix "$@" 2>/dev/null; }
property() { printf '%s\n' "$properties" | sed -n "s/^$1=//p"; }
# tagged TAG LINES: the last lines of standard input, each after the tag.
tagged() { tail -n "$2" | cut -c 1-4000 | sed "s/^/$1 /"; }

now=$(date +%s)
echo "now $now"
stat -c 'configured %Z' /var/lib/kubelet/kubeadm-flags.env 2>/dev/null

kubelet_pid=0
for unit in containerd crio kubelet etcd; do
  properties=$(systemctl show -p LoadState -p SubState -p MainPID "$unit.service" 2>/dev/null)
  [ "$(property LoadState)" = loaded ] || continue
  state=$(property SubState)
  echo "unit $unit $state"
  case $unit:$state in
    kubelet:running) kubelet_pid=$(property MainPID) ;;
    *:failed | *:auto-restart*)
      journal -b -u "$unit.service" -n 5000 | without_traces | grep -vE ']: I[0-9]{4} |level=info|"level":"info"' |
        tagged "journal $unit" 100
      ;;
  esac
done
[ -n "$pods" ] && [ "$kubelet_pid" != 0 ] || exit 0

stat -c 'manifest %Z %n' /etc/kubernetes/manifests/* 2>/dev/null

ours="pod=\"[^\"/]*/($pods)-"
log=$(journal -b "_PID=$kubelet_pid" --since "@$((now - seconds))" | tail -n 5000 |
  grep -E '"(Error syncing pod|Failed to admit pod|Pod admission denied|Unable to register node)|requesting a signed cert')
# A kubelet rejects a static pod only once, usually when it starts.
{ journal -b "_PID=$kubelet_pid" | head -n 2000; printf '%s\n' "$log"; } |
  grep -E '"(Failed to admit pod|Pod admission denied)' | grep -E "$ours" | tagged rejected 20
printf '%s\n' "$log" | grep -E 'Unable to register node|requesting a signed cert' | tagged unregistered 1
errors=$(printf '%s\n' "$log" | grep '"Error syncing pod' | grep -v 'network is not ready' | grep -E "$ours" | tail -n 60)
[ -z "$errors" ] || printf '%s\n' "$errors" | tagged error 60

# container_log FILE
container_log() {
  stat -L -c 'log %Y %n' "$1" 2>/dev/null || return 0
  tail -n 3000 "$1" | without_traces | tagged line 40
}
for uid in $(printf '%s\n' "$errors" | sed -n 's/.*CrashLoopBackOff.* podUID="\{0,1\}\([0-9a-f-]*\).*/\1/p' | sort -u); do
  for container in /var/log/pods/*_"$uid"/*/; do
    # shellcheck disable=SC2012 # The files are named by numbers.
    ls -t "$container"*.log 2>/dev/null | head -n 2 | while read -r file; do container_log "$file"; done
  done
done

# The kubelet links POD_NAMESPACE_CONTAINER-ID.log to each container's log, and the ID is in its control group's name.
running=$(cat /proc/[0-9]*/cgroup 2>/dev/null | grep -oE '[0-9a-f]{64}' | sort -u)
printf '%s\n' /var/log/containers/*.log | grep -E "/($pods)-[^/]*\$" | while read -r link; do
  id=${link##*-}
  id=${id%.log}
  case $running in *"$id"*) ;; *) continue ;; esac
  name=${link##*/}
  stat -c "running %Y ${name%-*}" "$link" 2>/dev/null
  case $name in kube-proxy-*_kube-system_kube-proxy-*) ;; *) continue ;; esac
  container_log "$(readlink "$link")"
  process=$(grep -ls "$id" /proc/[0-9]*/cgroup | head -n 1)
  tr '\0' '\n' 2>/dev/null <"${process%/*}/environ" |
    sed -n 's/^KUBERNETES_SERVICE_HOST=/service-host /p; s/^KUBERNETES_SERVICE_PORT=/service-port /p'
done
exit 0

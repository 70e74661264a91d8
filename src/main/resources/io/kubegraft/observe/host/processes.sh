# shellcheck shell=sh disable=SC2013
# The one way to find the processes of the cluster's components: by their unit, or by their static pod.
#
# A workload chooses its program's name, its flags, its labels, its namespace and its pod's name. It can't choose its
# pod's UID: the API server gives it one with dashes, and a kubelet gives a static pod a hash of 32 digits. The kernel
# shows that UID in each process's control group. So neither the runtime nor the kubelet has to answer.

# unit_process NAME: the main process of that service, if it runs.
unit_process() { systemctl show -p MainPID "$1.service" 2>/dev/null | sed -n 's/^MainPID=\([1-9][0-9]*\)$/\1/p'; }

# is_program PID PROGRAM. Tells apart what runs in one pod or unit, and proves nothing by itself.
is_program() {
  case $(tr '\0' '\n' 2>/dev/null <"/proc/$1/cmdline" | head -n 1) in "$2" | */"$2" | "$2: "*) ;; *) return 1 ;; esac
}

# control_groups PID: their folders, one for each hierarchy.
control_groups() (
  while IFS=: read -r _ kinds path; do
    echo "/sys/fs/cgroup${kinds:+/${kinds#name=}}$path"
  done 2>/dev/null <"/proc/$1/cgroup" || :
)

# pod_uid PID: the UID of its outermost pod. A cluster that runs in a pod has pods, too.
pod_uid() (
  group=$(control_groups "$1" | grep -e 'kubepods.*[/-]pod' | head -n 1)
  [ -n "$group" ] || group=$(control_groups "$1" | grep '[0-9a-f]\{64\}' | head -n 1)
  # A user who was given a control group may name those below it.
  [ -n "$group" ] && [ -z "$(find "$group" -prune ! -user "$(id -u)" 2>/dev/null)" ] || exit 0
  case $group in
    *kubepods*[/-]pod*)
      uid=${group#*kubepods}
      uid=${uid#*[/-]pod}
      ;;
    *)
      # With `cgroupsPerQOS: false` a group is named by its container alone. The kubelet links that name to the pod's logs.
      uid=$(readlink /var/log/containers/*-"$(echo "$group" | grep -o '[0-9a-f]\{64\}' | head -n 1)".log) || exit 0
      uid=${uid%/*/*}
      uid=${uid##*_}
      ;;
  esac
  # systemd's names have underscores for dashes.
  echo "${uid%%[/.]*}" | tr _ -
)

# uid_processes UID: of the pod with that UID.
uid_processes() (
  uid=$1
  set -- -e "pod$(echo "$uid" | tr - .)"
  for container in $(find /var/log/containers -type l -exec ls -l {} + 2>/dev/null |
    sed -n "s#.*-\([0-9a-f]\{64\}\)\.log -> .*_$uid/.*#\1#p"); do
    set -- "$@" -e "$container"
  done
  for pid in $(grep -ls "$@" /proc/[0-9]*/cgroup | sed 's#/cgroup$##; s#.*/##'); do
    [ "$(pod_uid "$pid")" != "$uid" ] || echo "$pid"
  done
)

# static_uid PID: the UID of its pod, if that is a static one.
static_uid() (
  uid=$(pod_uid "$1")
  case $uid in
    '') exit 0 ;;
    *[!0-9a-f]*) ;;
    *) [ ${#uid} != 32 ] || { echo "$uid" && exit; } ;;
  esac
  # A manifest may set the UID itself.
  if manifest_values uid /etc/kubernetes/manifests/* | grep -qxF -e "$uid"; then echo "$uid"; fi
)

# manifest_values KEY FILE…: of their metadata.
manifest_values() (
  key=$1
  shift
  sed -n "/^metadata:/,/^spec:/s/^ *$key: *[\"']\{0,1\}\([a-z0-9][a-z0-9.-]*\).*/\1/p" "$@" 2>/dev/null || :
)

# in_static_pod PID NAME: whether it runs in the pod of the manifest NAME.yaml, which may have been taken away since.
in_static_pod() (
  uid=$(static_uid "$1")
  [ -n "$uid" ] || exit 1
  # The kubelet names this folder NAMESPACE_NAME-NODE_UID.
  for logs in /var/log/pods/*_*_"$uid"; do pod=${logs%_*}; done
  if [ ! -d "$logs" ]; then
    # It was deleted, or is elsewhere. Two PID namespaces below the host's is a cluster in a container.
    if grep -qsE '^NSpid:([[:space:]]+[0-9]+){3}' "/proc/$1/status"; then exit 1; else exit 0; fi
  fi
  pod=${pod##*_}
  for name in "$2" $(manifest_values name /etc/kubernetes/manifests/"$2".y*ml); do
    case $pod in "$name"-*) ;; *) continue ;; esac
    # etcd-events-node1 is no etcd on a node events-node1.
    for other in $(manifest_values name /etc/kubernetes/manifests/*); do
      case $other in "$name"-*) case $pod in "$other"-*) continue 2 ;; esac ;; esac
    done
    exit 0
  done
  exit 1
)

# pod_processes NAME [PROGRAM]: those of that static pod which run its program, by default one of the same name.
pod_processes() (
  for found in $(grep -ls -e "${2:-$1}" /proc/[0-9]*/cmdline); do
    pid=${found%/cmdline}
    pid=${pid##*/}
    if is_program "$pid" "${2:-$1}" && in_static_pod "$pid" "$1"; then echo "$pid"; fi
  done
)

# main_processes NAME [PROGRAM]: of the service and of the static pod of that name, without their workers.
main_processes() (
  pid=$(unit_process "$1")
  if [ -n "$pid" ] && is_program "$pid" "${2:-$1}"; then echo "$pid"; fi
  for pid in $(pod_processes "$@"); do
    is_program "$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$pid/status" 2>/dev/null)" "${2:-$1}" || echo "$pid"
  done
)

# children PID
children() { grep -ls "^PPid:[[:space:]]*$1\$" /proc/[0-9]*/status | sed 's#/status$##; s#.*/##'; }

# end_pod NAME TENTHS: ends the program of that static pod, by force after so many tenths of a second. A kubelet that
# runs and has the manifest starts it again.
#
# If this script is stopped meanwhile, it kills an API server at once. That server has closed its port, and would wait a
# minute for its watches: longer than the next run waits for it.
end_pod() (
  for pid in $(pod_processes "$1"); do
    if [ "$1" = kube-apiserver ]; then
      trap 'exit 1' HUP PIPE TERM
      trap 'if is_program "$pid" kube-apiserver && in_static_pod "$pid" kube-apiserver; then kill -KILL "$pid" || :; fi 2>/dev/null' EXIT
    fi
    kill -TERM "$pid" 2>/dev/null || :
    n=0
    while is_program "$pid" "$1"; do
      if [ $n -eq "$2" ] && in_static_pod "$pid" "$1"; then kill -KILL "$pid" 2>/dev/null || :; fi
      [ $n -lt $(($2 + 20)) ] || exit 1
      n=$((n + 1))
      sleep 0.1
    done
  done
)

# pod_logs NAME: the log files of that static pod of kubeadm's, the newest first.
pod_logs() {
  # shellcheck disable=SC2010
  ls -t /var/log/pods/kube-system_"$1"-*/"$1"/*.log 2>/dev/null | grep -e "_[0-9a-f]*/$1/[^/]*\$" || :
}

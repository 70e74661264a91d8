# shellcheck shell=bash
# shellcheck disable=SC2034  # its words are used by the files that are read after it
# Eras: which programs belong together in a cluster of one Kubernetes minor version, and in which shape Kubespray
# leaves its hosts.

ERA_DEFAULT=1.35
ERAS=(1.26 1.27 1.28 1.29 1.30 1.31 1.32 1.33 1.34 1.35 1.36 1.37 1.38)

# era_set ERA: says what a cluster of that era is made of.
#   ERA_GROUPS  folders of lab/programs
#   ERA_TREES   folders of lab/files, one laid over the other, that Kubespray's files on hosts come from
era_set() {
  ERA=$1 ERA_TREES=(host) ERA_REGISTRY=registry.k8s.io ERA_PAUSE=3.10.1 ERA_NGINX=1.28.2-alpine ERA_KUBELET=''
  local etcd=etcd-3.6 containerd=containerd-2.2 coredns=coredns-1.12
  case $ERA in
    1.26)
      etcd=etcd-3.5.6 containerd=containerd-1.7 ERA_PAUSE=3.9 ERA_NGINX=1.23.2-alpine
      ERA_TREES+=(host-containerd-1.7 host-kubeadm-v1beta3 host-2023)
      ;;
    1.27 | 1.28 | 1.29 | 1.30)
      etcd=etcd-3.5 containerd=containerd-1.7 ERA_PAUSE=3.9
      ERA_TREES+=(host-containerd-1.7 host-kubeadm-v1beta3)
      ;;
    1.31)
      etcd=etcd-3.5 containerd=containerd-1.7 ERA_PAUSE=3.10
      ERA_TREES+=(host-containerd-1.7)
      ;;
    1.32 | 1.33) etcd='etcd-3.5' ERA_PAUSE=3.10 ;;
    1.34) etcd='etcd-3.5' ;;
    1.35) ;;
    1.36) containerd=containerd-2.3 coredns=coredns-1.14.2 ERA_PAUSE=3.10.2 ;;
    1.37) containerd=containerd-2.3 coredns=coredns-1.14 ERA_PAUSE=3.10.2 ;;
    1.38) etcd=etcd-3.7 containerd=containerd-2.3 coredns=coredns-1.14 ERA_PAUSE=3.10.2 ;;
    *) fail "no lab of Kubernetes $ERA; there are: ${ERAS[*]}" ;;
  esac
  [ -z "${LAB_ETCD:-}" ] || etcd=etcd-$LAB_ETCD
  # From 1.35 on a kubelet does not start on cgroup version 1 unless it is told to.
  if [ "${ERA#1.}" -ge 35 ] && mountpoint -q /sys/fs/cgroup/memory; then ERA_KUBELET='failCgroupV1: false'; fi
  ERA_GROUPS=("kubernetes-$ERA" "$etcd" "$containerd" runc-1.4 crictl-1.34 cni-plugins-1.9 "$coredns")
}

# era_choose ERA [ETCD]: the era that a command works on: the one that was asked for, else the running lab's, else the
# default. ETCD replaces the era's minor version of etcd, in the same way.
era_choose() {
  local running=''
  [ ! -e "$RUN/era" ] || running=$(cat "$RUN/era")
  export LAB_ETCD=${2:-}
  [ "${1:-$running}" != "$running" ] || LAB_ETCD=${2:-$(running_etcd)}
  [[ -z $LAB_ETCD || -d $LAB_DIR/programs/etcd-$LAB_ETCD ]] || fail "the lab has no etcd $LAB_ETCD; see lab/programs/etcd-*"
  era_set "${1:-${KUBEGRAFT_LAB_KUBERNETES:-${running:-$ERA_DEFAULT}}}"
}

# Empty unless the running lab was started with --etcd.
running_etcd() { [ ! -e "$RUN/etcd" ] || cat "$RUN/etcd"; }

# Who made the starting cluster, in the same way: $1, else the running lab's, else Kubespray.
maker_choose() {
  local running='' maker
  [ ! -e "$RUN/maker" ] || running=$(cat "$RUN/maker")
  MAKER=${1:-${KUBEGRAFT_LAB_MADE_BY:-${running:-kubespray}}}
  for maker in "${MAKERS[@]}"; do [ "$maker" != "$MAKER" ] || return 0; done
  fail "no lab is made by $MAKER; there are: ${MAKERS[*]}"
}

# group_version GROUP: the version that a group of lab/programs is pinned to, as its go.mod writes it.
group_version() { awk '$1 == "require" && $2 != "(" { print $3; exit }' "$LAB_DIR/programs/$1/go.mod"; }

# era_versions: the version of each part, by name, for what is rendered and shown.
era_versions() {
  ERA_KUBERNETES=$(group_version "kubernetes-$ERA")
  # A distribution may have another patch release.
  local g built=${PART_FOLDERS:-}
  built=${built%% *}/version
  [[ $built != */kubernetes-$ERA-* || ! -e $built ]] || ERA_KUBERNETES=$(cat "$built")
  for g in "${ERA_GROUPS[@]}"; do
    case $g in
      etcd-*) ERA_ETCD=$(group_version "$g") ;;
      coredns-*) ERA_COREDNS=$(group_version "$g") ;;
    esac
  done
}

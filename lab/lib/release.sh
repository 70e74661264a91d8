# shellcheck shell=bash
# shellcheck disable=SC2153 # cache.sh and era.sh set them.
# What `kubegraft upgrade` needs of the lab.

# cmd_release ERA FOLDER: another Kubernetes, in the layout that `kubegraft fetch` leaves.
cmd_release() {
  need_root
  era_set "$1"
  export LAB_DIR CACHE RUN LAB_NAME ERA MAKER
  need_space "$CACHE" 6
  get_binaries
  artefact_names
  make_images
  local name dest
  dest=$2/$ERA_KUBERNETES/linux-$(dpkg --print-architecture)
  mkdir -p "$dest"
  rm -f "$dest/SHA256SUMS"
  for name in kubeadm kubelet kubectl; do cp "$(program "$name")" "$dest/"; done
  for name in kube-apiserver kube-controller-manager kube-scheduler kube-proxy; do cp "$CACHE/$IMAGES/$name.tar" "$dest/"; done
  (cd "$dest" && sha256sum kube* >.SHA256SUMS && mv .SHA256SUMS SHA256SUMS)
  release_companions "$2"
  say "$ERA_KUBERNETES is in $dest"
}

# The era's etcd, containerd, runc and CoreDNS; archives have the shape of their makers' own.
release_companions() {
  local root=$1 system containerd etcd runc
  system=linux-$(dpkg --print-architecture)
  containerd=$(dirname "$(program containerd)")/.. etcd=$(dirname "$(program etcd)")/.. runc=$(dirname "$(program runc)")/..
  tar -C "$etcd" --transform "s/^bin/etcd-$ERA_ETCD-$system/" -cf - bin | gzip -1 | companion etcd "$ERA_ETCD.tar.gz"
  tar -C "$containerd" -cf - bin | gzip -1 | companion containerd "$(cat "$containerd/version").tar.gz"
  companion runc "$(cat "$runc/version")" <"$runc/bin/runc"
  companion etcd "$ERA_ETCD.tar" <"$CACHE/$IMAGES/etcd.tar"
  companion coredns "$ERA_COREDNS.tar" <"$CACHE/$IMAGES/coredns.tar"
}

# companion NAME ENDING: saves standard input.
companion() {
  mkdir -p "$root/$1/$system"
  cat >"$root/$1/$system/$1-$2"
  (cd "$root/$1/$system" && sha256sum "$1-$2" >"$1-$2.sha256")
}

# cmd_programs GROUP FOLDER: for a host that is to differ from its era.
cmd_programs() {
  need_root
  [ -e "$LAB_DIR/programs/$1/go.mod" ] || fail "there is no group $1 in lab/programs"
  era_set "$ERA_DEFAULT"
  # shellcheck disable=SC2034 # get_binaries reads it.
  ERA_GROUPS=("$1")
  get_binaries
  mkdir -p "$2"
  cp "$CACHE/$(part_name "$1")"/bin/* "$2/"
}

# cmd_images: no registry has them, and a drain moves the lab's workloads to nodes that have joined without their images.
cmd_images() {
  need_root
  artefact_names
  local host name names=(busybox coredns)
  ! is_site || names+=(metrics-server)
  for host in "${LAB_HOSTS[@]}"; do
    "$LAB_DIR/lab" sh "$host" test -S /run/containerd/containerd.sock </dev/null || continue
    for name in "${names[@]}"; do
      "$LAB_DIR/lab" sh "$host" ctr -n k8s.io images import --platform "linux/$(dpkg --print-architecture)" - \
        <"$CACHE/$IMAGES/$name.tar" >/dev/null
    done
  done
}

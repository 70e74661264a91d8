#!/usr/bin/env bash
# Makes DEST/bin/* and DEST/version, as compile.sh does, from what the programs' makers have released: minutes sooner.
# Each file is checked against the sha256 that its maker has published. Versions are those of lab/programs.
# Usage: releases.sh GROUP DEST WORK
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=../../lib/debian.sh
. "$here/../../lib/debian.sh"
# shellcheck source=../../lib/sources.sh
. "$here/../../lib/sources.sh"
group=$1 dest=$2 work=$3
version=$(awk '$1 == "require" && $2 != "(" { print $3; exit }' "$here/../../programs/$group/go.mod")
architecture=$(dpkg --print-architecture)
site=$(release_site "$group")
command -v curl >/dev/null || debian_install curl ca-certificates

# fetch URL FILE: gives up on a server that is slower than compiling.
fetch() {
  local error code=0
  error=$(curl --fail --silent --show-error --location --connect-timeout 5 --speed-limit 100000 --speed-time 10 \
    --output "$2" "$1" 2>&1) || code=$?
  [ "$code" != 0 ] || return 0
  error=${error%%$'\n'*}
  echo "$1: ${error#curl: }" | without_credentials >&2
  [ "$code" != 22 ] || exit "$EXIT_NOT_OFFERED"
  exit "$EXIT_UNREACHABLE"
}

# get ADDRESS SUMS: fetches a file into WORK; SUMS is the address of a file with its sha256, alone or among others.
get() {
  local name=${1##*/} sum
  fetch "$2" "$work/sums"
  sum=$(awk -v name="$name" 'NF == 1 { print $1; exit } { sub(".*[/*]", "", $2) } $2 == name { print $1; exit }' "$work/sums")
  # A captive portal or a proxy may return its own page for any URL.
  [[ $sum =~ ^[0-9a-f]{64}$ ]] || { echo "$2 has no SHA-256 of $name" | without_credentials >&2; exit "$EXIT_NOT_OFFERED"; }
  fetch "$1" "$work/$name"
  echo "$sum  $work/$name" | sha256sum --check --quiet || {
    echo "$1 has a wrong checksum: its SHA-256 is not the one in $2" | without_credentials >&2
    return 1
  }
}

# unpack ARCHIVE PROGRAM...: the programs out of an archive, wherever in it they lie.
unpack() {
  local archive=$work/$1 name
  shift
  tar -C "$work" -xzf "$archive"
  for name; do install -m 0755 "$(find "$work" -type f -name "$name" | head -n1)" "$dest/bin/$name"; done
}

mkdir -p "$dest/bin"
case $group in
  kubernetes-*)
    for name in kube-apiserver kube-controller-manager kube-proxy kube-scheduler kubeadm kubectl kubelet; do
      file=$site/release/$version/bin/linux/$architecture/$name
      get "$file" "$file.sha256"
      install -m 0755 "$work/$name" "$dest/bin/$name"
    done
    ;;
  etcd-*)
    release=$site/etcd-io/etcd/releases/download/$version
    get "$release/etcd-$version-linux-$architecture.tar.gz" "$release/SHA256SUMS"
    unpack "etcd-$version-linux-$architecture.tar.gz" etcd etcdctl etcdutl
    ;;
  containerd-*)
    # The static build runs with any C library.
    file=$site/containerd/containerd/releases/download/$version/containerd-static-${version#v}-linux-$architecture.tar.gz
    get "$file" "$file.sha256sum"
    unpack "${file##*/}" containerd containerd-shim-runc-v2 ctr
    ;;
  runc-*)
    release=$site/opencontainers/runc/releases/download/$version
    get "$release/runc.$architecture" "$release/runc.sha256sum"
    install -m 0755 "$work/runc.$architecture" "$dest/bin/runc"
    ;;
  crictl-*)
    file=$site/kubernetes-sigs/cri-tools/releases/download/$version/crictl-$version-linux-$architecture.tar.gz
    get "$file" "$file.sha256"
    unpack "${file##*/}" crictl
    ;;
  cni-plugins-*)
    file=$site/containernetworking/plugins/releases/download/$version/cni-plugins-linux-$architecture-$version.tgz
    get "$file" "$file.sha256"
    tar -C "$dest/bin" -xzf "$work/${file##*/}"
    rm -f "$dest/bin/LICENSE" "$dest/bin/README.md"
    ;;
  coredns-*)
    file=$site/coredns/coredns/releases/download/$version/coredns_${version#v}_linux_$architecture.tgz
    get "$file" "$file.sha256"
    unpack "${file##*/}" coredns
    ;;
  *)
    echo "it is not known where $group is released" >&2
    exit 1
    ;;
esac
echo "$version" >"$dest/version"

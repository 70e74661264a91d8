# shellcheck shell=sh
# Prints `machine NAME`, and `PROGRAM VERSION PATH` for each program of a release that this node has.
. ../../observe/host/etcd-kind.sh
echo "machine $(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/')"
tell() {
  [ -x "$2" ] || return 0
  name=$1 path=$2
  shift
  version=$("$@" 2>/dev/null | tr ' ' '\n' | grep -E '^v?[0-9]+\.[0-9]+\.[0-9]+' | head -n 1)
  echo "$name ${version:-unknown} $path"
}
kubelet=$(kubelet_program)
tell kubelet "$kubelet" --version
tell kubeadm "${kubelet%/*}/kubeadm" version -o short
tell kubectl "${kubelet%/*}/kubectl" version --client
tell containerd "$(containerd_program)" --version
tell runc "$(runc_program)" --version
etcd_is_pod || tell etcd "$(etcd_program)" --version

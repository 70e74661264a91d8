# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154 # make/start.sh sets them, and calls these.
# The cluster of kubeadm.sh behind a virtual address: keepalived has it on one control plane, and a haproxy on each leads
# to all API servers. Both are Debian's packages. Every host has a folder from which apt can take them,
# and Kubernetes' own.

# shellcheck source-path=SCRIPTDIR source=kubeadm.sh
. "$LAB_DIR/lib/makers/kubeadm.sh"
LAB_VIP_PORT=8443
LAB_ENDPOINT=$LAB_VIP:$LAB_VIP_PORT

made_files() {
  local host folder=$work/repository
  kubeadm_files
  mkdir -p "$folder"
  cp "$work"/packages/*.deb "$folder/"
  packages_repository "$folder" haproxy keepalived
  for host in "${LAB_HOSTS[@]}"; do packages_source "$folder" "$dest/$host/upper"; done
}

made_host() {
  kubeadm_host "$1"
  [ "$1" = "$LAB_CONTROL_PLANE" ] || return 0
  echo "== $1: haproxy and keepalived"
  local tree=$work/front
  cp -r "$FILES/keepalived" "$tree"
  render "$tree" "HOST=$1" "ADDRESS=$(host_address "$1")" "VIP=$LAB_VIP" "PORT=$LAB_VIP_PORT"
  tar -C "$tree" -cf - . | host_sh "$1" bash -c "$(cat "$FILES/guest/keepalived.sh")"
}

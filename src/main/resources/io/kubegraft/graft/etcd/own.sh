# shellcheck shell=sh
# For scripts that use a host's etcd by its own tools and certificates.
set -eu
. ../../observe/host/etcd-kind.sh
etcd_tools
etcd_client
# ask ARGUMENT…: etcdctl, for a question that is answered at once or not at all.
ask() { timeout -k 2 $((6 * ${timeout_factor:?})) "$etcdctl" --command-timeout=$((4 * timeout_factor))s "$@"; }

# shellcheck shell=bash
# `lab in -- CMD…`: CMD with this machine's files, folder and environment, but in the lab's network, and with the lab's
# hosts known: names in /etc/hosts, and an SSH key, host keys and an empty configuration in ~/.ssh.

make_hosts_file() {
  local host
  {
    grep -v 'k8s-node[1-6]\b' /etc/hosts || true
    for host in "${LAB_HOSTS[@]}"; do echo "$(host_address "$host") $host $host.cluster.local"; done
  } >"$RUN/hosts"
  printf '# The lab: names and keys of its hosts are known, nothing else is set.\n' >"$RUN/ssh/config"
  chmod 0600 "$RUN/ssh/config"
}

cmd_in() {
  [ "${1:-}" != -- ] || shift
  [ $# -gt 0 ] || fail 'which command? lab/lab in -- CMD…'
  need_root
  need_up
  # The lab's network leads to no Maven repository: what builds itself when it is called is built before.
  case $1 in */kubegraft) KUBEGRAFT_BUILD_ONLY=1 "$1" || exit ;; esac
  local place=$LAB_NAME
  [ ! -e "$RUN/far" ] || place=$LAB_NAME-far
  exec nsenter --net="/run/netns/$place" unshare --mount --propagation private \
    bash "$LAB_DIR/lib/in-lab.sh" "$RUN" "$@"
}

cmd_sh() {
  need_root
  need_up
  host_known "$1"
  [ $# -gt 1 ] || set -- "$1" bash -l
  host_exec "$@"
}

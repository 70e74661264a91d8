# shellcheck shell=sh
# Functions for the pods that the container runtime knows. Those that remove pods print a line for each one that stays:
# its name, a tab, and the runtime's last words.
# cri SECONDS ARGUMENT…: crictl, which may hang beyond its own limit.
cri() (
  seconds=$(($1 * ${timeout_factor:?}))
  shift
  timeout $((seconds + 10)) crictl --timeout ${seconds}s "$@"
)

# Their IDs. A host on which no runtime is installed, and no process is in a pod's control group, has none.
pods() {
  if command -v crictl >/dev/null; then
    cri 30 pods -q
    return
  fi
  for runtime in containerd crio dockerd; do
    command -v "$runtime" >/dev/null || continue
    echo "crictl is not installed" >&2
    return 1
  done
  grep -qs kubepods /proc/[0-9]*/cgroup || return 0
  echo "crictl is not installed, and pods run" >&2
  return 1
}

# Sets network (POD: its own; NODE: the host's; empty if the runtime does not say), state and name of pod $1.
inspect() {
  read -r network state name <<END
$(cri 10 inspectp -q -o go-template --template \
    '{{.status.linux.namespaces.options.network}} {{.status.state}} {{.status.metadata.namespace}}/{{.status.metadata.name}}' \
    "$1" 2>/dev/null)
END
}

# Stops pod $1 within $2 seconds, and removes it.
try() {
  said=$({ cri "$2" stopp "$1" && cri 30 rmp -f "$1"; } 2>&1)
}

# The runtime ends a pod's processes first and calls the network's plugin afterwards. So a pod that is no longer ready waits
# for the plugin alone. One that systemd is stopping already, as after a kubelet's upgrade, can take systemd's 90 s.
remove() {
  try "$1" 30 && return
  inspect "$1"
  sleep 1
  if [ "$state" = SANDBOX_NOTREADY ]; then try "$1" 10; else try "$1" 120; fi && return
  printf '%s\t%s\n' "${name:-$1}" "$(printf '%s\n' "$said" | tail -n 1)"
}

# Side by side: a plugin that never answers costs its time once.
remove_with_own_network() {
  for pod in $(pods); do
    { inspect "$pod"; [ "$network" != POD ] || remove "$pod"; } &
  done
  wait
}

# Those in the host's network go first: the pod network's agent would write its configuration again. The runtime removes no
# pod whose plugin fails, so for the others it gets a configuration that has only the loopback plugin.
remove_all() {
  own=
  for pod in $(pods); do
    inspect "$pod"
    if [ "$network" = POD ]; then own="$own $pod"; else remove "$pod" & fi
  done
  wait
  [ -n "$own" ] || return 0
  mkdir -p /etc/cni/net.d
  rm -f /etc/cni/net.d/*.conf /etc/cni/net.d/*.conflist /etc/cni/net.d/*.json
  echo '{"cniVersion": "0.3.1", "name": "leaving", "plugins": [{"type": "loopback"}]}' >/etc/cni/net.d/.leaving
  mv /etc/cni/net.d/.leaving /etc/cni/net.d/00-leaving.conflist
  # The runtime watches that folder.
  sleep 1
  for pod in $own; do remove "$pod" & done
  wait
}

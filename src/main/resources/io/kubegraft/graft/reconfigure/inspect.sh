# shellcheck shell=sh
# Asks the running components, and their binaries.
. ../../observe/host/processes.sh
. ../../observe/host/runtime-kind.sh

# started_with NAME: the flags and etcd variables of its process, if exactly one runs.
started_with() {
  pid=$(main_processes "$1")
  [ -n "$pid" ] && [ -d "/proc/$pid" ] || return 0
  tr '\0' '\n' <"/proc/$pid/environ" | grep '^ETCD_'
  tr '\0' '\n' <"/proc/$pid/cmdline"
}

# ask_binary NAME ARGUMENT…: these binaries are static, so they also run outside their container.
ask_binary() {
  pid=$(main_processes "$1" | head -n 1)
  [ -n "$pid" ] || { echo "$1 is not running as a service or a static pod" && exit 1; }
  shift
  "/proc/$pid/exe" "$@" 2>&1
}

# ask_kubelet CONFIGURATION ARGUMENT…
ask_kubelet() {
  directory=$(mktemp -d) || exit
  trap 'rm -rf "$directory"' EXIT
  printf '%s' "$1" >"$directory/config.yaml"
  shift
  "$(kubelet_program)" --config="$directory/config.yaml" "$@" 2>&1
}

# ask_mirrors DIRECTORY REGISTRY: requests a digest that nobody has, so containerd's client logs a try of each mirror.
ask_mirrors() {
  while IFS= read -r variable; do
    [ -z "$variable" ] || export "${variable?}"
  done <<END
$(tr '\0' '\n' <"/proc/$(unit_process containerd)/environ" | grep -i '^[a-z]*_proxy=')
END
  "$(ctr_program)" --debug --timeout 15s -n k8s.io content fetch --hosts-dir "$1" "$2/kubegraft/probe@sha256:$(printf %064d 0)" 2>&1
}

# containerd also starts when its CRI plugin rejects the configuration.
plugins_load() { "$(ctr_program)" --timeout 5s plugins ls | grep -q '^io.containerd.grpc.v1  *cri .* ok *$'; }

# pull_again REGISTRY: pulls an image that the node already has, by its digest, as the kubelet would.
pull_again() {
  image=$("$(ctr_program)" -n k8s.io images ls -q | grep "^$1/.*@sha256:" | head -n 1)
  [ -n "$image" ] && timeout 30 crictl pull "$image" 2>&1
}

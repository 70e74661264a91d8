# shellcheck shell=sh
# containers_of UID…: the running containers of these pods.
containers_of() {
  for uid; do crictl ps -q --label "io.kubernetes.pod.uid=$uid" || return; done
}
# stop_containers ID…: stops them in parallel. Each gets its pod's grace period, up to $longest seconds.
stop_containers() {
  for id; do
    grace=$(crictl inspect "$id" | sed -n 's/^ *"io.kubernetes.pod.terminationGracePeriod": *"\([0-9]*\)".*/\1/p' | head -n 1)
    [ "${grace:=30}" -le "${longest:?}" ] || grace=$longest
    crictl stop --timeout "$grace" "$id" >/dev/null &
  done
  wait
}

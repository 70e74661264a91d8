# shellcheck shell=sh
# What explains a control plane that does not come up.
. ./unit-log.sh
. ../../observe/host/processes.sh
# control_plane_logs POD…
control_plane_logs() {
  unit_log kubelet 10
  for program; do
    log=$(pod_logs "$program" | head -n 1)
    if [ -n "$log" ]; then echo "--- $program log:"; tail -n 3000 "$log" | without_traces | tail -n 10; fi
  done
}

# shellcheck shell=sh
# The end of a unit's log, for a step that failed.
. ./log-filter.sh

# unit_log UNIT LINES: what it wrote since its last start; earlier lines would hide the reason. All of them where systemd
# is too old to tell starts apart.
unit_log() (
  start=$(systemctl show -p InvocationID --value "$1" 2>/dev/null)
  log=$(journalctl -u "$1" ${start:+_SYSTEMD_INVOCATION_ID=$start + INVOCATION_ID=$start} -n 3000 --no-pager -o cat 2>&1)
  status=$?
  printf '%s\n' "$log" | without_traces | tail -n "$2"
  exit $status
)

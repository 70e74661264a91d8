# shellcheck shell=sh
# The end of a unit's log, for a step that failed.
# unit_log UNIT LINES: what it wrote since its last start; earlier lines would hide the reason. All of them where systemd
# is too old to tell starts apart.
unit_log() (
  start=$(systemctl show -p InvocationID --value "$1" 2>/dev/null)
  journalctl -u "$1" ${start:+_SYSTEMD_INVOCATION_ID=$start + INVOCATION_ID=$start} -n "$2" --no-pager -o cat 2>&1
)

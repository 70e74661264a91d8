# shellcheck shell=sh
# Waits until $unit runs, which must start at boot.
: "${unit?}" "${timeout_factor?}"
. ../step/unit-log.sh
systemctl is-enabled --quiet "$unit" || { echo "$unit does not start at boot" >&2; exit 1; }
n=0
while [ $n -lt $((100 * timeout_factor)) ]; do
  [ "$(systemctl is-active "$unit")" = active ] && exit 0
  n=$((n + 1)); sleep 0.2
done
echo "$unit is not running; the end of its log:" >&2
unit_log "$unit" 15 >&2
exit 1

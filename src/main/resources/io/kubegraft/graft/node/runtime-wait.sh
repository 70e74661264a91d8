# shellcheck shell=sh
# Waits until the runtime $unit answers.
: "${unit?}" "${timeout_factor?}"
. ../step/unit-log.sh
n=0
while [ $n -lt $((100 * timeout_factor)) ]; do
  case $unit in
    containerd*) ctr version >/dev/null 2>&1 && exit 0 ;;
    *) systemctl is-active --quiet "$unit" && exit 0 ;;
  esac
  n=$((n + 1)); sleep 0.2
done
echo "$unit does not respond; the end of its log:" >&2
unit_log "$unit" 15 >&2
exit 1

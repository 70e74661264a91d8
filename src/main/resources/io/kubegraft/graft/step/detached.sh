# shellcheck shell=sh
# Runs the script $path as the transient unit $unit. $option is --wait or --no-block.
: "${unit?}" "${path?}" "${option?}"
fail() {
  journalctl -u "$unit" -n 10 --no-pager -o cat >&2
  exit 1
}
version=$(systemctl --version 2>/dev/null | sed -n '1s/^systemd \([0-9]*\).*/\1/p')
if [ "${version:-236}" -ge 236 ]; then
  systemd-run --quiet "$option" --collect --unit "$unit" /bin/sh "$path" || fail
  exit 0
fi

# CentOS 7 has systemd 219, which has none of these options.
systemctl reset-failed "$unit.service" 2>/dev/null
rm -f "$path.done"
systemd-run --unit "$unit" /bin/sh -c "/bin/sh '$path' && : >'$path.done'" || fail
[ "$option" = --wait ] || exit 0
while systemctl list-jobs | grep -qF " $unit.service " || systemctl is-active --quiet "$unit.service"; do sleep 0.2; done
rm "$path.done" 2>/dev/null || fail

# shellcheck shell=sh
# Has this host's keepalived, the service or the static pod, take $conf up. It keeps its virtual addresses.
. ../../observe/host/processes.sh
set -u
conf=/etc/keepalived/keepalived.conf
found=
for m in $(main_processes keepalived); do
  for f in $conf /usr/local/etc/keepalived/keepalived.conf; do
    [ "$(stat -L -c %d:%i "/proc/$m/root$f" 2>/dev/null)" = "$(stat -L -c %d:%i $conf)" ] || continue
    kill -HUP "$m" || exit 1
    found=yes
    break
  done
done
[ -n "$found" ] || {
  echo "neither keepalived.service nor a static pod keepalived runs that reads $conf" >&2
  exit 4
}
exit 0

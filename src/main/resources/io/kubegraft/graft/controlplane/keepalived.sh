# shellcheck shell=sh
# Functions for this host's keepalived, the service or the static pod. Exit 4: it does not run.
. ../../observe/host/processes.sh
set -u
conf=/etc/keepalived/keepalived.conf
main=
for m in $(main_processes keepalived); do
  for f in $conf /usr/local/etc/keepalived/keepalived.conf; do
    [ "$(stat -L -c %d:%i "/proc/$m/root$f" 2>/dev/null)" = "$(stat -L -c %d:%i $conf)" ] || continue
    main=$m place=$f
    break 2
  done
done
if [ -z "$main" ] || [ -z "$(children "$main")" ]; then
  echo "neither keepalived.service nor a static pod keepalived runs that reads $conf" >&2
  exit 4
fi
program=$(readlink "/proc/$main/exe")
itself() { chroot "/proc/$main/root" "${program% (deleted)}" "$@" 2>&1; }

# What it finds wrong in its files, without the numbers of lines. Many files that work have something.
complaints() { itself -t -f "$place" | sed 's/^([^)]*Line [0-9]*) *//'; }

# It keeps its virtual addresses.
reload() { kill -HUP "$main"; }

# What it has loaded, as it writes it down when it is sent USR1. Nothing if it writes that elsewhere, or nowhere.
# The file has its password, so it does not stay.
state() {
  folder=$(tr '\0' '\n' <"/proc/$main/environ" | sed -n 's/^TMPDIR=//p')
  folder=/proc/$main/root${folder:-/tmp}
  rm -f "$folder/keepalived.data"
  kill -USR1 "$main" || exit 1
  n=0 before=
  while [ $n -lt $((30 * ${timeout_factor:?})) ]; do
    sleep 0.1
    now=$(grep -v -i password "$folder/keepalived.data" 2>/dev/null)
    [ -z "$now" ] || [ "$now" != "$before" ] || break
    n=$((n + 1)) before=$now
  done
  rm -f "$folder/keepalived.data" "$folder/keepalived_parent.data" "$folder/keepalived_check.data" "$folder/keepalived_bfd.data"
  printf '%s' "$now"
}

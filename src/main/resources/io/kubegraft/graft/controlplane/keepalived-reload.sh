# shellcheck shell=sh disable=SC2013
# Has each keepalived of this host that reads $conf, in a container or not, take it up. It keeps its virtual addresses.
set -u
conf=/etc/keepalived/keepalived.conf
is_keepalived() { case $(tr '\0' ' ' <"/proc/$1/cmdline" 2>/dev/null) in keepalived\ * | */keepalived\ *) ;; *) return 1 ;; esac; }
found=
for c in $(grep -l keepalived /proc/[0-9]*/cmdline 2>/dev/null); do
  m=${c%/cmdline}
  m=${m#/proc/}
  is_keepalived "$m" || continue
  ! is_keepalived "$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$m/status")" || continue
  for f in $conf /usr/local/etc/keepalived/keepalived.conf; do
    [ "$(stat -L -c %d:%i "/proc/$m/root$f" 2>/dev/null)" = "$(stat -L -c %d:%i $conf)" ] || continue
    kill -HUP "$m" || exit 1
    found=yes
    break
  done
done
[ -n "$found" ] || {
  echo "no keepalived runs that reads $conf" >&2
  exit 4
}
exit 0

# shellcheck shell=sh disable=SC2013
# Has each haproxy of this host that reads $1, in a container or not, check it and take it up. No connection breaks:
# its master starts new workers, and the old ones end with their last client. Exit 3: it refuses the file.
set -u
conf=$1
command_of() { tr '\0' ' ' <"/proc/$1/cmdline" 2>/dev/null; }
is_haproxy() { case $(command_of "$1") in 'haproxy '* | *'/haproxy '*) ;; *) return 1 ;; esac; }
parent() { sed -n 's/^PPid:[[:space:]]*//p' "/proc/$1/status" 2>/dev/null; }
workers() {
  for s in $(grep -l "^PPid:[[:space:]]*$1\$" /proc/[0-9]*/status 2>/dev/null); do
    p=${s%/status}
    echo "${p#/proc/}"
  done
}
# Where that process sees the file.
place() {
  tr '\0' '\n' <"/proc/$1/cmdline" | sed -n '/^-f$/{n;p;}' | while read -r f; do
    [ ! -d "/proc/$1/root$f" ] || f=$f/haproxy.cfg
    [ "$(stat -L -c %d:%i "/proc/$1/root$f" 2>/dev/null)" = "$(stat -L -c %d:%i "$conf")" ] || continue
    echo "$f"
    break
  done
}

found=
for c in $(grep -l haproxy /proc/[0-9]*/cmdline 2>/dev/null); do
  m=${c%/cmdline}
  m=${m#/proc/}
  is_haproxy "$m" || continue
  ! is_haproxy "$(parent "$m")" || continue
  f=$(place "$m")
  [ -n "$f" ] || continue
  found=yes
  program=$(readlink "/proc/$m/exe")
  chroot "/proc/$m/root" "${program% (deleted)}" -c -f "$f" >&2 || exit 3
  case " $(command_of "$m")" in
    *' -W '* | *' -Ws '*) ;;
    *)
      grep -q '^[[:space:]]*master-worker' "$conf" || {
        echo "haproxy (process $m) runs without a master process (-W), and would have to be restarted" >&2
        exit 4
      }
      ;;
  esac
  old=" $(workers "$m" | tr '\n' ' ')"
  kill -USR2 "$m" || exit 1
  n=0
  while [ $n -lt 150 ]; do
    for w in $(workers "$m"); do
      case $old in *" $w "*) ;; *) continue 3 ;; esac
    done
    n=$((n + 1))
    sleep 0.1
  done
  echo "haproxy (process $m) did not load the new $conf; see its log" >&2
  exit 1
done
[ -n "$found" ] || {
  echo "no haproxy runs that reads $conf" >&2
  exit 4
}
exit 0

# shellcheck shell=sh
# Has this host's haproxy, the service or the static pod, that reads $1 check it and take it up. No connection breaks:
# its master starts new workers, and the old ones end with their last client. Exit 3: it refuses the file.
. ../../observe/host/processes.sh
set -u
conf=$1
command_of() { tr '\0' ' ' <"/proc/$1/cmdline" 2>/dev/null; }
given() { tr '\0' '\n' <"/proc/$1/cmdline" | sed -n '/^-f$/{n;p;}'; }
# Where that process sees the file.
place() {
  given "$1" | while read -r f; do
    [ ! -d "/proc/$1/root$f" ] || f=$f/${conf##*/}
    [ "$(stat -L -c %d:%i "/proc/$1/root$f" 2>/dev/null)" = "$(stat -L -c %d:%i "$conf")" ] || continue
    echo "$f"
    break
  done
}

found=
for m in $(main_processes haproxy); do
  [ -n "$(place "$m")" ] || continue
  found=yes
  program=$(readlink "/proc/$m/exe")
  # All its files together: one alone may lack what another has.
  given "$m" | sed 's/^/-f\n/' | tr '\n' '\0' | xargs -0 chroot "/proc/$m/root" "${program% (deleted)}" -c >&2 || exit 3
  case " $(command_of "$m")" in
    *' -W '* | *' -Ws '*) ;;
    *)
      grep -qs '^[[:space:]]*master-worker' "$conf" /etc/haproxy/haproxy.cfg || {
        echo "haproxy (process $m) runs without a master process (-W), and would have to be restarted" >&2
        exit 4
      }
      ;;
  esac
  old=" $(children "$m" | tr '\n' ' ')"
  kill -USR2 "$m" || exit 1
  n=0
  while [ $n -lt $((150 * ${timeout_factor:?})) ]; do
    for w in $(children "$m"); do
      case $old in *" $w "*) ;; *) continue 3 ;; esac
    done
    n=$((n + 1))
    sleep 0.1
  done
  echo "haproxy (process $m) did not load the new $conf; see its log" >&2
  exit 1
done
[ -n "$found" ] || {
  echo "neither haproxy.service nor a static pod haproxy runs that reads $conf" >&2
  exit 4
}
exit 0

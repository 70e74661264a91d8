# shellcheck shell=sh
# How this host has the program of its etcd service. Prints one fact a line.
program=$(etcd_program)
case $(uname -m) in
  x86_64) echo 'architecture amd64' ;;
  aarch64) echo 'architecture arm64' ;;
esac
if [ ! -x "$program" ] || [ ! -r /etc/etcd.env ]; then
  echo 'foreign is not run by etcd.service with /etc/etcd.env'
elif [ "${program##*/}" != etcd ] || [ "$(head -c 2 "$program")" = '#!' ]; then
  echo "foreign is started by $program, as for a container"
elif [ -e /etc/etcd-events.env ]; then
  echo 'foreign shares its program with the etcd for events, which would get it unchecked at its next start'
else
  readlink -f "$program" | owners | sed -n 's/^owns \([^ ]*\) .*/foreign is from the package \1/p'
fi
pid=$(unit_process etcd)
if cat /etc/etcd.env "/proc/${pid:-0}/environ" 2>/dev/null | tr '\0' '\n' | grep -q '^ETCD_ENABLE_V2=["'\'']\{0,1\}[Tt1]'; then
  echo v2
fi
echo "free $(df -kP /var/lib | sed -n '2s/^[^ ]* *[0-9]* *[0-9]* *\([0-9]*\).*/\1/p')"

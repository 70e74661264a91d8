# What is left of etcd on this host, one fact a line. Changes nothing, and reads no key. With
# verify=yes the newest snapshots are opened, too, which takes as long as reading them.
set -u
fact() { echo "$1 $2"; }
manifest=/etc/kubernetes/manifests/kube-apiserver.yaml
# Else it would be a group of its own, and stay when this is killed.
case $(timeout --help 2>&1) in *--foreground*) stays=--foreground ;; *) stays= ;; esac
bounded() { timeout $stays -k 2 "$@"; }

if [ -r "$manifest" ]; then
  fact servers "$(sed -n "s/^ *- *[\"']\{0,1\}--etcd-servers=//p" "$manifest" | head -n 1 | tr -d "\"'")"
fi
if [ ! -r /etc/etcd.env ] && ! etcd_is_pod; then echo end; exit 0; fi

# systemd takes quotes off a value; so does this.
value() {
  etcd_settings | sed -n "s/^$1=//p" | tail -n 1 | sed -e 's/^"\(.*\)"$/\1/' -e "s/^'\(.*\)'\$/\1/"
}
copy=
trap 'rm -f "$copy"; etcd_unmount' EXIT
trap 'exit 143' TERM HUP INT
etcd_mount
etcd_tools
# Kubespray's docker deployment puts a script there that runs a container.
[ "$(head -c 2 "$program" 2>/dev/null)" != '#!' ] || fact kind "by a script, $program"
# What is beside a link is not beside the data.
data=$(value ETCD_DATA_DIR)
data=$(readlink -f "$data" 2>/dev/null || echo "$data")
fact name "$(value ETCD_NAME)"
fact peer "$(value ETCD_INITIAL_ADVERTISE_PEER_URLS)"
fact client "$(value ETCD_ADVERTISE_CLIENT_URLS)"
fact peers "$(value ETCD_INITIAL_CLUSTER)"
fact folder "$data"
wal=$(value ETCD_WAL_DIR)
[ -z "$wal" ] || fact wal "$wal"
if etcd_runs; then fact active active; else fact active inactive; fi
cas=$(dirname "$(value ETCD_TRUSTED_CA_FILE)")
if [ -e "$cas/ca-key.pem" ] || [ -e "$cas/ca.key" ]; then fact signs yes; fi

# What opens a snapshot: etcdctl did until 3.5, and prints a help text since.
opens=$etcdutl
if [ -z "$opens" ] && "$etcdctl" version 2>/dev/null | grep -q 'version: 3\.[0-5]\.'; then
  opens=$etcdctl
fi
fact tool "$opens"
ETCDCTL_API=3
export ETCDCTL_API
status() { bounded "$1" "$opens" snapshot status "$2" -w json 2>/dev/null; }

# What an earlier recovery has kept aside: the newest that is whole.
kept=$(ls -1t "$data".before-recovery-*/member/snap/db "$data"/*.before-recovery-*/member/snap/db 2>/dev/null |
  grep -v '\.part/' | head -n 1)
if [ -n "$kept" ] && [ -d "${kept%/snap/db}/wal" ]; then
  fact aside "$(date -u -r "$kept" +%Y-%m-%dT%H:%M:%SZ) ${kept%/member/snap/db}"
fi

if [ -d "${wal:-$data/member/wal}" ] && [ -e "$data/member/snap/db" ]; then
  size=$(du -sk "$data" | cut -f 1)
  fact size "$size"
  # The copy is made beside the folder, which may be a file system of its own.
  # Beside the copy etcd's next two logs must fit.
  free=$(room_free "$(dirname "$data")")
  room=$((free > 2 * ROOM_LEAST ? free - 2 * ROOM_LEAST : 0))
  # A recovery that was cut off has made it already.
  [ ! -d "$(head -n 1 "$data.recovering" 2>/dev/null)" ] || room=$((room + size + 1))
  fact room "$room"
  said=$(
    etcd_client
    bounded 6 "$etcdctl" --command-timeout=4s endpoint status -w json 2>/dev/null
    # Whether there is any key at all. Its name is printed to nobody.
    if key=$(bounded 6 "$etcdctl" --command-timeout=4s get '' --prefix --limit=1 --keys-only --consistency=s 2>/dev/null) &&
      [ -z "$key" ]; then
      echo blank
    fi
  )
  case $said in
    '[{'*)
      fact said "${said%%
*}"
      case $said in *blank) fact blank yes ;; esac
      ;;
    *)
      fact corrupt "$(etcd_corruption "$data")"
      # A member that was started without a quorum answers nobody. Its file is locked, a copy isn't.
      db=$(($(stat -L -c %s "$data/member/snap/db") / 1024 + 1))
      if [ -n "$opens" ] && [ "$free" -ge "$(room_needed $db)" ]; then
        # Of a look that was killed.
        find "$(dirname "$data")" -maxdepth 1 -name '.kubegraft-look.*' -mmin +60 -exec rm -f {} +
        copy=$(mktemp "$(dirname "$data")/.kubegraft-look.XXXXXX")
        cp "$data/member/snap/db" "$copy" 2>/dev/null && fact disk "$(status 60 "$copy")"
        rm -f "$copy"
      fi
      ;;
  esac
fi

# kubegraft's own, and Kubespray's.
n=0
for f in $(ls -1t /var/backups/kubegraft/etcd-*.db /var/backups/etcd-*/snapshot.db 2>/dev/null); do
  n=$((n + 1))
  [ $n -le 3 ] || break
  opened='{}'
  if [ "${verify:-no}" = yes ] && [ -n "$opens" ]; then
    size=$(stat -c %s "$f")
    sum=$(tail -c 32 "$f" | od -An -v -tx1 | tr -d ' \n')
    opened=damaged
    if [ "$size" -gt 32 ] && [ "$sum" = "$(head -c $((size - 32)) "$f" | sha256sum | cut -d ' ' -f 1)" ]; then
      opened=$(status 300 "$f")
    fi
  fi
  fact snapshot "$(date -u -r "$f" +%Y-%m-%dT%H:%M:%SZ) $(stat -c %s "$f") $f ${opened:-damaged}"
done
echo end

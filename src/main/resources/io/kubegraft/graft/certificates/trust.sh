# shellcheck shell=sh
# Whom a host trusts, and the keys that it signs with. Each file is replaced whole, with its owner and mode.
# These functions count on `set -e`: none is called before `||` or `&&`.
. ./files.sh
marks=/var/lib/kubegraft/marks

# from_input FILE: gets what comes on standard input, unless that is nothing.
from_input() (
  text=
  trap 'rm -f "$text"' EXIT
  trap 'exit 143' TERM HUP
  trap : PIPE
  text=$(mktemp /run/kubegraft-text.XXXXXX)
  cat >"$text"
  [ -s "$text" ]
  both "$1" "$1" "$text" "$text"
)

# trust FILE OLD NEW: in a file of CAs or a kubeconfig. OLD and NEW are base64.
trust() (
  lock_files
  if grep -q -e '-BEGIN CERTIFICATE-' "$1"; then
    if grep -q -e 'PRIVATE KEY-' "$1" || [ "$(certificates_of <"$1")" != "$2" ]; then
      echo "$1 has a key in it, or has changed meanwhile" >&2
      exit 1
    fi
    echo "$3" | base64 -d | from_input "$1"
  else
    grep -qF -e "$2" "$1" || { echo "$1 has changed meanwhile" >&2 && exit 1; }
    sed -e "s#$2\\([^A-Za-z0-9+/=]\\)#$3\\1#g" -e t -e "s#$2\$#$3#" "$1" | from_input "$1"
  fi
)

system_trusts_anew() {
  if command -v update-ca-trust >/dev/null; then update-ca-trust extract; else update-ca-certificates; fi >/dev/null
}

# beside FILE END: FILE$END gets what comes on standard input, and FILE's owner and mode.
beside() (
  # The dot keeps the last line's end.
  input=$(cat && echo .)
  lock_files
  # Not every shell keeps a function's arguments for its EXIT trap.
  part=$1$2.part
  trap 'rm -f "$part"' EXIT
  trap 'exit 143' TERM HUP
  trap : PIPE
  cp -pL "$1" "$part"
  printf %s "${input%.}" | from_input "$part"
  mv -f "$part" "$1$2"
  sync "${1%/*}" 2>/dev/null || sync
)

# beside_once FILE END: the same, unless FILE$END is there: hosts may trust it by now.
beside_once() (
  lock_files
  [ -e "$1$2" ] || beside "$1" "$2"
)

# key_beside FILE END OPTION…: makes a key there by these options of openssl, unless one is there. Prints its public half.
key_beside() (
  file=$1 end=$2
  shift 2
  openssl genpkey "$@" 2>/dev/null | beside_once "$file" "$end"
  public_of <"$file$end" | grep .
)

# signer CA KEY END…: CA.kubegraft-signer is the copy of the CA whose key is in use.
signer() (
  ca=$1 key=$2
  shift 2
  for end; do
    [ "$(public_of <"$key")" = "$(public_of <"$key$end")" ] || continue
    beside "$ca" .kubegraft-signer <"$ca$end"
    exit
  done
  echo "$key is neither the old key nor the new one" >&2
  exit 1
)

# sweep FOLDER CA [CERTIFICATE KEY]: Kubespray's hosts have each other's certificates of etcd, and it would hand those of
# that CA, in base64, out again. kubeadm's configuration names one node's for all API servers: those lead to this host's.
sweep() {
  gone=$(echo "$2" | base64 -d | openssl x509 -noout -subject_hash)
  for file in "$1"/member-*.pem "$1"/admin-*.pem "$1"/node-*.pem; do
    case $file in *-key.pem) continue ;; esac
    [ -f "$file" ] || continue
    [ "$(openssl x509 -noout -issuer_hash -in "$file")" = "$gone" ] || continue
    case ${file##*/}:${3:-} in
      node-*:?*)
        ln -sf "$(readlink -f "$4")" "${file%.pem}-key.pem"
        ln -sf "$(readlink -f "$3")" "$file"
        ;;
      *) rm -f "${file%.pem}-key.pem" "$file" ;;
    esac
  done
}

# accepts ADDRESS CA…: for each CA, in base64, a line that says whether that server asks for its clients. Each version
# of openssl writes a name in its own way, and in the same way in both places.
accepts() {
  names=$(timeout 10 openssl s_client -connect "$1" </dev/null 2>/dev/null | sed '/^Acceptable client certificate CA names/,/^---/!d')
  shift
  for ca; do
    name=$(echo "$ca" | base64 -d | openssl x509 -noout -subject | sed 's/^subject= *//' | grep .)
    if printf '%s\n' "$names" | grep -qxF -e "$name"; then echo yes; else echo no; fi
  done
}

mark() {
  mkdir -p $marks
  for name; do : >"$marks/$name"; done
  sync $marks 2>/dev/null || sync
}
unmark() { for name; do rm -f "$marks/$name"; done; }

timer=k8s-certs-renew.timer

# suspend_timer MARK. Disabled too, or a boot would start it.
suspend_timer() {
  if systemctl is-enabled --quiet $timer; then mark "$1.enabled"; fi
  mark "$1"
  systemctl disable --quiet --now $timer
}

# resume_timer MARK. A run that it has missed is skipped: all control planes would restart their servers at once.
resume_timer() {
  if systemctl cat $timer >/dev/null 2>&1; then
    touch -c /var/lib/systemd/timers/stamp-$timer
    [ ! -e "$marks/$1.enabled" ] || systemctl enable --quiet $timer
    systemctl start $timer
  fi
  unmark "$1.enabled" "$1"
}

# shellcheck shell=sh
# A new certificate and key take the place of old ones. Until they are proven, the old ones lie beside them. The copy
# of the certificate's file says that a renewal is unfinished: it is made last, and deleted first.
. ../../observe/host/credential.sh
. ../step/original.sh
. ../step/replace.sh
set -eu
umask 077
aside=.kubegraft-old

# both FILE KEY_FILE NEW NEW_KEY. etcd reads the two files at every handshake, so the renames follow each other at once.
both() (
  lock_files
  file=$(readlink -f "$1") key=$(readlink -f "$2")
  trap 'rm -f "$file.kubegraft" "$key.kubegraft"' EXIT
  trap 'exit 143' TERM HUP
  trap : PIPE
  stage "$3" "$file"
  if [ "$key" != "$file" ]; then
    stage "$4" "$key"
    mv -f "$key.kubegraft" "$key"
  fi
  mv -f "$file.kubegraft" "$file"
  label "$key"
  label "$file"
  sync "${file%/*}" 2>/dev/null || sync
)

# swapped FILE OLD NEW…: its text with the contents of each file NEW in the place of those of OLD. No key is an argument.
swapped() (
  text=$(cat "$1")
  shift
  while [ $# -gt 0 ]; do
    from=$(cat "$1") to=$(cat "$2")
    case $text in *"$from"*) ;; *) echo "the file has changed meanwhile" >&2 && exit 1 ;; esac
    text=${text%%"$from"*}$to${text#*"$from"}
    shift 2
  done
  printf '%s\n' "$text"
)

# install_pair FOLDER FILE KEY_FILE OLD NEW CA: FOLDER has what new-key.sh has made. OLD and NEW are base64.
install_pair() (
  lock_files
  echo "$5" | base64 -d >"$1/new.crt"
  if [ -n "$6" ]; then
    openssl verify -partial_chain -CAfile "$6" "$1/new.crt" >&2
  fi
  if ! grep -q -e '-BEGIN CERTIFICATE-' "$2"; then
    for field in $(embedded client-certificate-data "$2"); do
      [ "$(echo "$field" | base64 -d | certificates_of)" != "$4" ] || echo "$field" >"$1/old.crt.line"
    done
    echo "$5" >"$1/new.crt.line"
    base64 <"$1/new.key" | tr -d '\n' >"$1/new.line"
    key_of "$4" "$2" >"$1/old.line"
    swapped "$2" "$1/old.crt.line" "$1/new.crt.line" "$1/old.line" "$1/new.line" >"$1/file"
  elif [ "$(readlink -f "$2")" = "$(readlink -f "$3")" ]; then
    cat "$1/new.crt" "$1/new.key" >"$1/file"
  else
    cp "$1/new.crt" "$1/file"
  fi
  if [ ! -e "$2$aside" ]; then
    # Else the key that another certificate has just got would be kept as the old one.
    if [ "$3" != "$2" ] && [ "$(public_of <"$3")" != "$(certified "$4")" ]; then
      echo "$3 has changed meanwhile, or is the key of another certificate, too" >&2
      exit 1
    fi
    # A copy of the key alone is stale: the certificate's copy is deleted first.
    rm -f "$3$aside"
    save_original "$3" "$aside"
    save_original "$2" "$aside"
  elif [ "$3" != "$2" ]; then
    # An earlier run's pair is in place. The old one comes back first: then a kill leaves no certificate without its key.
    both "$2" "$2" "$2$aside" "$2$aside"
  fi
  both "$2" "$3" "$1/file" "$1/new.key"
)

# forget FILE KEY_FILE
forget() (lock_files && rm -f "$1$aside" "$2$aside")

# proven FILE KEY_FILE: the key that has waited for an answer is in its place now.
proven() { forget "$1" "$2" && rm -f "$2.kubegraft-next"; }

# answered FOLDER KEY_FILE CERTIFICATE: that key goes where new-key.sh puts its own.
answered() {
  mkdir -p "$1"
  key=$(key_of "$3" "$2.kubegraft-next")
  echo "$key" | base64 -d >"$1/new.key"
}

# take_back FILE KEY_FILE. The certificate first: the copy of its key is there until the end.
take_back() (
  lock_files
  [ -e "$1$aside" ] || return 0
  both "$1" "$1" "$1$aside" "$1$aside"
  [ "$2" = "$1" ] || both "$2" "$2" "$2$aside" "$2$aside"
)

# accepted FOLDER KEY_FILE CERTIFICATE: the first line of this host's API server's answer to that client.
accepted() {
  mkdir -p "$1"
  key=$(key_of "$3" "$2")
  { echo "$3" | base64 -d && echo "$key" | base64 -d; } >"$1/client.pem"
  printf 'GET /api HTTP/1.0\r\n\r\n' |
    timeout 10 openssl s_client -quiet -connect "$(api_address)" -cert "$1/client.pem" 2>/dev/null | head -n 1
  rm -f "$1/client.pem"
}

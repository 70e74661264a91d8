# shellcheck shell=sh
# A certificate and its key, in PEM files or inside a kubeconfig. No function here prints a private key but keys_in.

# The system's CAs count for nothing here, and openssl would read them all at each start.
export SSL_CERT_FILE=/dev/null SSL_CERT_DIR=/dev/null

# embedded FIELD FILE: the base64 values of that field in a kubeconfig, YAML or JSON, one a line.
embedded() { grep -v '^ *#' "$2" 2>/dev/null | grep -oE "$1[\"']? *: *[\"']?[A-Za-z0-9+/=]{64,}" | sed "s/.*[ :\"']//"; }

# certificates_of: of the PEM text on standard input, which may have a key, too. One line of base64.
certificates_of() { sed -n '/-BEGIN CERTIFICATE-/,/-END CERTIFICATE-/p' | base64 | tr -d '\n'; echo; }

# certificates_in FILE: a line of base64 for a PEM file, and one for each user of a kubeconfig.
certificates_in() {
  [ -f "$1" ] || return 0
  if grep -q -e '-BEGIN CERTIFICATE-' "$1"; then
    certificates_of <"$1"
  else
    for field in $(embedded client-certificate-data "$1"); do echo "$field" | base64 -d | certificates_of; done
  fi
}

# keys_in FILE: the same of private keys. With those that a renewal has put aside: it may have ended between the two files.
keys_in() (
  for file in "$1" "$1.kubegraft-old"; do
    [ -f "$file" ] || continue
    if grep -q -e 'PRIVATE KEY-' "$file"; then
      base64 <"$file" | tr -d '\n'
      echo
    else
      embedded client-key-data "$file"
    fi
  done
)

# public_of: of the PEM key on standard input, in base64. A key with a password has none.
public_of() { openssl pkey -passin pass: -pubout 2>/dev/null | sed '/^-/d' | tr -d '\n'; }

# certified CERTIFICATE: the same of a line of certificates_in.
certified() { echo "$1" | base64 -d | openssl x509 -noout -pubkey | sed '/^-/d' | tr -d '\n'; }

# key_of CERTIFICATE FILE: the line of keys_in that belongs to that line of certificates_in.
key_of() (
  wanted=$(certified "$1")
  for line in $(keys_in "$2"); do
    if [ -n "$wanted" ] && [ "$(echo "$line" | base64 -d | public_of)" = "$wanted" ]; then echo "$line" && exit; fi
  done
  echo "$2 does not have the key of its certificate" >&2
  exit 1
)

# pod_words POD: the words of that static pod's manifest, one a line.
pod_words() { sed -e 's/^ *#.*//' -e 's/ #.*//' "/etc/kubernetes/manifests/$1.yaml" 2>/dev/null | tr -s " ,\"'\r[]" '\n' | grep -vx -e - || :; }

# pod_flag POD NAME: the value of a flag there, behind = or as the next word. Who asks for many sets $api_words or
# $manager_words first: then no program is started for it.
pod_flag() (
  case $1 in kube-apiserver) words=${api_words:-} ;; kube-controller-manager) words=${manager_words:-} ;; *) words= ;; esac
  value='' last=''
  set -f
  for word in ${words:-$(pod_words "$1")}; do
    case $word in "--$2="*) value=${word#*=} ;; *) [ "$last" != "--$2" ] || value=$word ;; esac
    last=$word
  done
  printf '%s\n' "$value"
)

# local_address ADDRESS PORT: where a server that listens there is reached from its own host.
local_address() {
  case $1 in
    '' | 0.0.0.0 | :: | '[::]') echo "127.0.0.1:$2" ;;
    \[*) echo "$1:$2" ;;
    *:*) echo "[$1]:$2" ;;
    *) echo "$1:$2" ;;
  esac
}
api_address() (
  port=$(pod_flag kube-apiserver secure-port)
  local_address "$(pod_flag kube-apiserver bind-address)" "${port:-6443}"
)

# shellcheck shell=sh
# The certificates of one host: the pairs $pairs in $folder. A member's must name $dns and $addresses.
# judge FOLDER PAIR: prints what is wrong with it.
: "${dns?}" "${addresses?}"
# Else each call of openssl reads all CAs that the system trusts, and that is nine tenths of its time.
export SSL_CERT_FILE=/dev/null
judge() {
  c=$1/$2.pem k=$1/$2-key.pem
  if [ ! -s "$c" ] || [ ! -s "$k" ]; then
    if [ -e "$c" ] || [ -e "$k" ]; then echo "incomplete: certificate or key is missing"
    else echo "missing"; fi
    return
  fi
  openssl verify -CAfile "$1/ca.pem" "$c" >/dev/null 2>&1 \
    || { echo "not signed by $1/ca.pem, or expired"; return; }
  [ "$(openssl x509 -noout -pubkey -in "$c")" = "$(openssl pkey -pubout -in "$k" 2>/dev/null)" ] \
    || { echo "the key does not match the certificate"; return; }
  case $2 in member-*) ;; *) return ;; esac
  for n in $dns; do
    case $(openssl x509 -noout -checkhost "$n" -in "$c") in
      *'does match'*) ;;
      *) echo "does not name $n"; return ;;
    esac
  done
  for a in $addresses; do
    case $(openssl x509 -noout -checkip "$a" -in "$c") in
      *'does match'*) ;;
      *) echo "does not name $a"; return ;;
    esac
  done
}

# shellcheck shell=sh
# Hard-links the certificate $pair.pem, its key and its CA into each directory of "$@".
: "${pair?}"
set -eu
for directory; do
  mkdir -p "${directory%/*}"
  [ -d "$directory" ] || mkdir -m 750 "$directory"
  rm -f "$directory/ca_cert.crt" "$directory/cert.crt" "$directory/key.pem"
  ln "${pair%/*}/ca.pem" "$directory/ca_cert.crt"
  ln "$pair.pem" "$directory/cert.crt"
  ln "$pair-key.pem" "$directory/key.pem"
done

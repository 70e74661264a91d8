# shellcheck shell=sh disable=SC2154 # Those that are set before.
# Becomes openssl at one end of a copy, with the certificate and key of this end: it takes only the peer
# with the other certificate. They come as here-documents, so that there is no file to leave.
tls() {
  exec openssl "$@" -tls1_3 -quiet -verify_return_error \
    -cert /dev/fd/3 -key /dev/fd/4 -CAfile /dev/fd/5 2>/dev/null 6<&- 8>&- 9>&- 3<<CERTIFICATE 4<<KEY 5<<PEER
$certificate
CERTIFICATE
$key
KEY
$peer
PEER
}


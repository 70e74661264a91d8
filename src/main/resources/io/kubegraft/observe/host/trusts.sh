# shellcheck shell=sh
# Reads paths of certificate files, PEM or DER, and prints those whose first certificate is in this host's bundle of
# trusted CAs.
trusts() {
  bundle=$(cat /etc/ssl/certs/ca-certificates.crt /etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem \
    /etc/ssl/ca-bundle.pem 2>/dev/null | tr -d ' \r\n')
  while IFS= read -r f; do
    [ -f "$f" ] || continue
    if grep -q -e '-----BEGIN ' "$f"; then
      body=$(sed -n -e '/-----END CERTIFICATE/q' -e '/-----BEGIN CERTIFICATE/,$p' "$f" | sed 1d | tr -d ' \r\n')
    else
      body=$(base64 <"$f" | tr -d '\n')
    fi
    [ -n "$body" ] || continue
    case $bundle in *"$body"*) printf '%s\n' "$f" ;; esac
  done
}

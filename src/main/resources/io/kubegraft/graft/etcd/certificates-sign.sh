# shellcheck shell=sh
# Makes the pairs that are missing, by the openssl configuration $config, in the folder $aside first.
: "${folder?}" "${aside?}" "${pairs?}" "${config?}"
. ./certificates.sh
. ../step/lock-files.sh
set -eu
lock_files
umask 077
now=$(date -u +%Y%m%dT%H%M%SZ)
trap 'rm -rf "$aside"' EXIT
trap 'exit 143' TERM HUP INT
rm -rf "$aside"
mkdir "$aside"
[ -s "$folder/ca-key.pem" ] || { echo "there is no $folder/ca-key.pem" >&2; exit 1; }
[ "$(openssl x509 -noout -pubkey -in "$folder/ca.pem")" = "$(openssl pkey -pubout -in "$folder/ca-key.pem")" ] \
  || { echo "ca-key.pem is not the key of ca.pem" >&2; exit 1; }
for pair in $pairs; do
  wrong=$(judge "$folder" "$pair")
  [ -n "$wrong" ] || continue
  case $wrong in
    missing | incomplete* | 'does not name'*) ;;
    *) echo "$folder/$pair.pem: $wrong" >&2; exit 3 ;;
  esac
  printf '%s' "$config" > "$aside/openssl.conf"
  openssl genrsa -out "$aside/$pair-key.pem" 2048 2>/dev/null
  openssl req -new -sha256 -key "$aside/$pair-key.pem" -subj "/CN=etcd-${pair%%.*}" \
    -config "$aside/openssl.conf" -out "$aside/csr"
  openssl x509 -req -sha256 -in "$aside/csr" -CA "$folder/ca.pem" -CAkey "$folder/ca-key.pem" \
    -CAserial "$aside/srl" -CAcreateserial -days 36500 -extensions ssl_client \
    -extfile "$aside/openssl.conf" -out "$aside/$pair.pem" 2>"$aside/said" || { cat "$aside/said" >&2; exit 1; }
  chown --reference="$folder/ca.pem" "$aside/$pair.pem" "$aside/$pair-key.pem"
  chmod --reference="$folder/ca.pem" "$aside/$pair.pem"
  chmod --reference="$folder/ca-key.pem" "$aside/$pair-key.pem"
  sync "$aside/$pair.pem" "$aside/$pair-key.pem" 2>/dev/null || sync
  for f in "$pair-key.pem" "$pair.pem"; do
    if [ -e "$folder/$f" ]; then mv "$folder/$f" "$folder/$f.old-$now"; fi
    mv "$aside/$f" "$folder/$f"
  done
  echo "made $pair"
done

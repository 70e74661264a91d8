# shellcheck shell=sh
# Makes a key in $folder, by the options "$@", for the certificate $old whose key is in $key. Prints the public half,
# and a signature of that line by the old key: only who has the old key gets a new certificate.
# If $existing is not empty, it is the file of the key to use instead.
: "${folder?}" "${old?}" "${key?}" "${existing?}"
. ../../observe/host/credential.sh
set -eu
umask 077
mkdir -p "$folder"
held=$(key_of "$old" "$key")
echo "$held" | base64 -d >"$folder/old.key"
[ -n "$existing" ] || openssl genpkey "$@" -out "$folder/new.key" 2>"$folder/said" || { cat "$folder/said" >&2; exit 1; }
public=$(public_of <"${existing:-$folder/new.key}")
echo "$public"
printf %s "$public" | openssl dgst -sha256 -sign "$folder/old.key" | base64 | tr -d '\n'
echo

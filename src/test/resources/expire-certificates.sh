# shellcheck shell=sh
# Signs the certificates in the files "$@" again, so that they end now. Their CAs and keys are in /run/cas, which goes.
set -eu
cd /run/cas
trap 'cd / && rm -r /run/cas' EXIT

# ended FILE KEY_FILE
ended() {
  for ca in *.crt; do
    # Kubespray has etcd's CA among those of the system.
    openssl verify -no_check_time -no-CApath -no-CAstore -CAfile "$ca" "$1" >/dev/null 2>&1 || continue
    openssl x509 -in "$1" -x509toreq -key "$2" -copy_extensions copyall |
      openssl x509 -req -copy_extensions copyall -CA "$ca" -CAkey "${ca%.crt}.key" -days 0 -set_serial "$(date +%s%N)"
    return
  done
  echo "no CA has signed $file" >&2
  return 1
}

for file; do
  [ -e "$file" ] || continue
  if grep -q client-certificate-data "$file"; then
    sed -n 's/^ *client-certificate-data: //p' "$file" | base64 -d >old
    sed -n 's/^ *client-key-data: //p' "$file" | base64 -d >key
    ended old key >new
    sed -i "s#client-certificate-data: .*#client-certificate-data: $(base64 -w0 new)#" "$file"
  else
    case $file in *.crt) key=${file%.crt}.key ;; *-current.pem) key=$file ;; *) key=${file%.pem}-key.pem ;; esac
    ended "$file" "$key" >new
    sed -n '/BEGIN.*PRIVATE KEY/,/END.*PRIVATE KEY/p' "$file" >>new
    cat new >"$file"
  fi
done

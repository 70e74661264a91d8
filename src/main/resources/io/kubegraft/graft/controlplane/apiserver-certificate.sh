# shellcheck shell=sh
# Makes a new pair $cert and $key by kubeadm's configuration $config. The old pair is kept.
: "${cert?}" "${key?}" "${ca?}" "${config?}"
. ../../observe/host/runtime-kind.sh
. ../step/replace.sh
set -eu
umask 077
ssl=$(dirname "$ca")
d=$(mktemp -d /run/kubegraft-apiserver.XXXXXX)
trap 'rm -rf "$d"' EXIT
trap 'exit 143' TERM HUP INT
for f in ca.crt ca.key front-proxy-ca.crt front-proxy-ca.key; do
  if [ -e "$ssl/$f" ]; then ln -s "$(readlink -f "$ssl/$f")" "$d/$f"; fi
done
printf '%s\n' "$config" | sed "s#/run/kubegraft-FOLDER#$d#" >"$d/config.yaml"
"$(kubeadm_program)" init phase certs apiserver --config "$d/config.yaml"
[ -s "$d/apiserver.crt" ] && [ -s "$d/apiserver.key" ]
lock_files
now=$(date -u +%Y-%m-%d@%H:%M:%S)
# The key first: until the certificate follows, the server finds that they don't match,
# and stays with the pair that it has.
for pair in "apiserver.key $key" "apiserver.crt $cert"; do
  old=${pair#* }
  cp -p "$old" "$old.$now~"
  put "$d/${pair%% *}" "$(readlink -f "$old")"
done
sync "$(dirname "$cert")" 2>/dev/null || sync

# shellcheck shell=sh
# The API server's image, and the CAs and keys that it accepts, each part in base64 below its name.
. ./credential.sh
api_words=$(pod_words kube-apiserver)
[ -n "$api_words" ] || { echo "there is no manifest of an API server" >&2; exit 1; }
part() { echo "--- $1"; base64 | tr -d '\n'; echo; }
values() { echo "$api_words" | sed -n "/^$1:\$/{n;p;}"; }
# host_path MOUNT_PATH: in kubeadm's order of fields, each path comes before the name of its volume.
host_path() (
  pairs=$(echo "$api_words" | sed -n '/^\(mountPath\|path\|name\):$/{N;s/\n/ /;p;}')
  name=$(echo "$pairs" | grep -xF -A 1 "mountPath: $1" | tail -n 1)
  if values path | grep -qxF "$1"; then echo "$1"; else echo "$pairs" | grep -xF -B 1 "$name" | sed -n 's/^path: //p'; fi
)
# named FLAG: the file that it names, if any. The pod may have it under another path than the host.
named() {
  file=$(pod_flag kube-apiserver "$1")
  [ -n "$file" ] || return 0
  for inside in $(values mountPath); do
    case $file in "${inside%/}" | "${inside%/}"/*) ;; *) continue ;; esac
    for outside in $(host_path "$inside"); do
      found=${outside%/}${file#"${inside%/}"}
      [ ! -f "$found" ] || { cat "$found"; return; }
    done
  done
  cat "$file" 2>/dev/null || echo unreadable
}
values image | grep -m 1 apiserver | sed 's/@.*//; s/.*://' | part version
named client-ca-file | certificates_of | part ca
named etcd-cafile | certificates_of | part etcd-ca
named requestheader-client-ca-file | certificates_of | part front-proxy-ca
named service-account-key-file | tr -d ' \r\n' | sha256sum | cut -d ' ' -f 1 | part service-account-key
named encryption-provider-config | part encryption-key

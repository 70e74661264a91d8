# shellcheck shell=sh
# The API server's image, and the CAs and keys that it accepts, each part in base64 below its name.
. ./credential.sh
. ./processes.sh
api_words=$(pod_words kube-apiserver)
[ -n "$api_words" ] || { echo "there is no manifest of an API server" >&2; exit 1; }
part() { echo "--- $1"; base64 | tr -d '\n'; echo; }
# named FLAG: the file that it names, if any. The pod may have it under another path than the host.
named() {
  file=$(pod_flag kube-apiserver "$1")
  [ -n "$file" ] || return 0
  cat "$file" 2>/dev/null || cat "/proc/$(pod_processes kube-apiserver | head -n 1)/root$file" 2>/dev/null || echo unreadable
}
echo "$api_words" | sed -n '/^image:$/{n;p;}' | grep -m 1 apiserver | sed 's/@.*//; s/.*://' | part version
named client-ca-file | certificates_of | part ca
named etcd-cafile | certificates_of | part etcd-ca
named requestheader-client-ca-file | certificates_of | part front-proxy-ca
named service-account-key-file | tr -d ' \r\n' | sha256sum | cut -d ' ' -f 1 | part service-account-key
named encryption-provider-config | part encryption-key

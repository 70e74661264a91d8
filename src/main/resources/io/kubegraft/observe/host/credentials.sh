# shellcheck shell=sh disable=SC2002
# What the API and etcd are asked with, each part in base64 below its name.
. ./apiserver-flag.sh
conf=/etc/kubernetes/admin.conf
part() { echo "--- $1"; cat "$2" | base64 | tr -d '\n'; echo; }
[ -e "$conf" ] || [ -e "$manifest" ] || exit 0
[ -r "$conf" ] || { echo "there is no $conf: not a kubeadm control plane" >&2; exit 3; }
[ -r "$manifest" ] || { echo "there is no $manifest: no API server runs here" >&2; exit 3; }
part admin.conf "$conf"
echo "--- etcd-servers"; flag etcd-servers | base64 | tr -d '\n'; echo
echo "--- secure-port"; flag secure-port | base64 | tr -d '\n'; echo
for f in cafile certfile keyfile; do
  path=$(flag "etcd-$f")
  [ -z "$path" ] || part "etcd-$f" "$path"
done
http=$(sed -n 's/^ETCD_LISTEN_CLIENT_HTTP_URLS=//p' /etc/etcd.env 2>/dev/null | tail -n 1 | tr -d "\"'")
echo "--- etcd-http"; echo "$http" | base64 | tr -d '\n'; echo

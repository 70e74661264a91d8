# shellcheck shell=sh disable=SC2002
# What etcd is asked with on a host that has no API server, each part in base64 below its name.
. ./env-file.sh
set -eu
env=/etc/etcd.env
[ -r "$env" ] || { echo "there is no $env: no etcd runs here" >&2; exit 3; }
value() { env_file "$env" | sed -n "s/^$1=//p" | tail -n 1; }
first() { v=$(value "$1"); [ -n "$v" ] || v=$(value "$2"); echo "$v"; }
part() { echo "--- $1"; cat "$2" | base64 | tr -d '\n'; echo; }
echo "--- etcd-servers"; first ETCDCTL_ENDPOINTS ETCD_ADVERTISE_CLIENT_URLS | base64 | tr -d '\n'; echo
part etcd-cafile "$(first ETCDCTL_CACERT ETCD_TRUSTED_CA_FILE)"
part etcd-certfile "$(first ETCDCTL_CERT ETCD_CERT_FILE)"
part etcd-keyfile "$(first ETCDCTL_KEY ETCD_KEY_FILE)"
echo "--- etcd-http"; value ETCD_LISTEN_CLIENT_HTTP_URLS | base64 | tr -d '\n'; echo

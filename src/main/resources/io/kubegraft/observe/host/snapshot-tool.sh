# shellcheck shell=sh
# One line: the kind of machine; and where no etcdutl is to be found, the version of etcdctl.
. ./etcd-kind.sh
etcd_tools
version=
[ -n "$etcdutl" ] || version=$("$etcdctl" version 2>/dev/null | sed -n 's/^etcdctl version: //p')
echo "$(uname -m) $version"

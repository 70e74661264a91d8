# shellcheck shell=sh
# The programs of etcd.service, and those of the new release in $archive.
: "${archive?}"
. ../../observe/host/etcd-kind.sh
. ../step/replace.sh
set -eu
program=$(etcd_program)
bin=${program%/*}
try_new() { "$(unpack "$archive")/etcd" --version; }
new_programs() { for name in etcdctl etcdutl etcd; do replace "$(echo "${archive%.tar.gz}"/*)/$name" "$bin/$name"; done; }
old_programs() { for name in etcdctl etcdutl etcd; do restore "$bin/$name"; done; }

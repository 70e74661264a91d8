# shellcheck shell=sh
# Has etcdutl look for data of version 2 of etcd's API.
. ../../observe/host/etcd-kind.sh
setting() { etcd_settings | sed -n "s/^$1=//p" | tail -n 1; }
log=$(setting ETCD_WAL_DIR)
etcd_tools
"${etcdutl:-etcdutl}" check v2store \
  --data-dir "$(setting ETCD_DATA_DIR)" ${log:+--wal-dir "$log"} 2>&1

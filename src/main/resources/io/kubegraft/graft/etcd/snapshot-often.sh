# shellcheck shell=sh
# From its next start etcd.service takes a snapshot after every entry, by the drop-in $once.
: "${once?}"
set -eu
mkdir -p "${once%/*}"
echo ETCD_SNAPSHOT_COUNT=1 >"$once.env"
printf '[Service]\nEnvironmentFile=%s\n' "$once.env" >"$once.conf"
systemctl daemon-reload

# shellcheck shell=sh
# Starts etcd.service without waiting, and without a time limit: the drop-in folder $patience says so.
: "${patience?}"
set -eu
mkdir -p "$patience"
printf '[Service]\nTimeoutStartSec=infinity\n' > "$patience"/kubegraft.conf
systemctl daemon-reload
systemctl enable etcd.service 2>/dev/null
systemctl reset-failed etcd.service 2>/dev/null || :
systemctl start --no-block etcd.service

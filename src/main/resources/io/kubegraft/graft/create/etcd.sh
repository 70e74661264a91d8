# shellcheck shell=sh
# The first start of a member. Data that exists is never replaced.
. ../etcd/restore-all.sh

restore_member() {
  : "${snapshot?}" "${token?}" "${bump?}" "${d?}" "${new?}"
  if [ ! -d "$d/member" ]; then
    mkdir -p "$d"
    rm -rf "$new"
    unpack "$snapshot" "$new" "${ETCD_NAME:?}" "${ETCD_INITIAL_ADVERTISE_PEER_URLS:?}" "${ETCD_INITIAL_CLUSTER:?}" "$token" "$bump"
    find "$new" -exec sync {} +
    mv "$new/member" "$d/member"
    sync "$d"
  fi
  rm -rf "$new" "$snapshot"
}

# Returns once the member has a log, because it can't be ready before a quorum has started.
start_member() {
  override=/run/systemd/system/etcd.service.d
  trap 'rm -f "$override"/bootstrap.*; rmdir "$override" 2>/dev/null || :; systemctl daemon-reload' EXIT
  trap 'exit 143' TERM HUP INT
  mkdir -p "$override" "$d"
  echo ETCD_INITIAL_CLUSTER_STATE=new >"$override/bootstrap.env"
  printf '[Service]\nEnvironmentFile=%s\n' "$override/bootstrap.env" >"$override/bootstrap.conf"
  systemctl --quiet enable etcd.service
  systemctl reset-failed etcd.service 2>/dev/null || :
  systemctl start --no-block etcd.service
  left=$((300 * ${timeout_factor:?}))
  until [ -d "$d/member/wal" ]; do
    left=$((left - 1))
    [ $left -gt 0 ] || { echo 'etcd did not start:'; journalctl -u etcd -n 8 --no-pager -o cat; exit 1; } >&2
    sleep 0.1
  done
  head_start
}

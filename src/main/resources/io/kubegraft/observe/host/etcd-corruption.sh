# shellcheck shell=sh
# Whether etcd exits at startup because its files are corrupt. A recovery discards such data, so this is strict: only
# errors about the files' content count, and only if nothing has changed the files since etcd logged them.
. ./etcd-kind.sh
# etcd_log_since SECONDS: its log from that Unix time on.
etcd_log_since() {
  if etcd_is_pod; then
    pod_logs etcd | head -n 2 | while read -r log; do [ "$(stat -L -c %Y "$log")" -lt "$1" ] || tail -n 3000 "$log"; done
  else
    journalctl -u etcd.service --since "@$1" -n 3000 --no-pager -o cat 2>/dev/null
  fi
}
# etcd_corruption DIRECTORY: prints one sentence, or nothing.
etcd_corruption() (
  for try in 1 2 3; do
    changed=$(find "$1/member/" -exec stat -c %Z {} + 2>/dev/null | sort -n | tail -n 1)
    [ -n "$changed" ] || exit 0
    error=$(etcd_log_since "$changed" | grep -iE 'fatal|panic| C \| ' |
      grep -viE 'no space left|quota exceeded|permission denied|not permitted|read-only file system|already locked|too many open files|cannot allocate|input/output error' |
      grep -oiE 'state.commit [0-9]+ is out of range|crc mismatch|wal: (file not found|max entry size|slice bounds|snapshot not found|snapshot mismatch)[a-z ]*|proto: [a-z ]*|failed to recover v3 backend|database snapshot file|invalid database|file size too small|fatal error: fault|checksum error|freepages|invalid freelist|page [0-9]+ already freed|page expected to be' |
      tail -n 1)
    if [ -n "$error" ]; then echo "its data is corrupt: etcd exits at startup with \"$error\""; exit 0; fi
    # A start that has just touched the files may not have failed yet.
    if [ $try = 3 ] || [ $(($(date +%s) - changed)) -gt 2 ]; then exit 0; fi
    sleep 1
  done
)

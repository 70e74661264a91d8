# shellcheck shell=sh
# Succeeds if the runtime $unit runs, starts at boot, and was started after its files were last changed.
: "${unit?}" "${restart?}"
[ ! -e "$restart" ] || exit 1
property() { systemctl show -p "$1" "$unit" | sed 's/^[^=]*=//'; }
systemctl is-active --quiet "$unit" && systemctl is-enabled --quiet "$unit" || exit 1
[ "$(property NeedDaemonReload)" = no ] || exit 1
pid=$(property MainPID)
path=$(property FragmentPath)
# It reads the trusted CAs only once.
for f in "$path" /etc/containerd/config.toml /proc/"$pid"/exe /etc/ssl/certs/ca-certificates.crt \
  /etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem; do
  [ -e "$f" ] || continue
  [ "$(stat -L -c %Z "$f")" -le "$(stat -c %Y /proc/"$pid")" ] || exit 1
done

# shellcheck shell=sh
# Gives pods on the host's network the host's /etc/hosts as it is now.
for f in /var/lib/kubelet/pods/*/etc-hosts; do
  head -n 1 "$f" 2>/dev/null | grep -q 'managed hosts file (host network)' || continue
  text=$(head -n 1 "$f"; cat /etc/hosts; sed -n '/^# Entries added by HostAliases/,$p' "$f")
  printf '%s\n' "$text" >"$f" || exit 1
done

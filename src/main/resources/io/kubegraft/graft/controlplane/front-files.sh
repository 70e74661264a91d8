# shellcheck shell=sh
# Prints the files by which this host's haproxy, keepalived or kube-vip ($1…) serves the API's address, one a line; and
# `needs PATH` for a program of the system that keepalived calls.
for part; do
  case $part in
    haproxy | keepalived)
      find "/etc/$part" -type f ! -path '*/errors/*' ! -name '*~' ! -name '*.sample' ! -name '*.dpkg-*' ! -name '*.removed' \
        ! -name '*.kubegraft*' 2>/dev/null
      ;;
  esac
  for f in "/etc/kubernetes/manifests/$part.yaml" "/etc/kubernetes/manifests/$part.yml"; do
    [ ! -e "$f" ] || echo "$f"
  done
  [ "$part" = keepalived ] || continue
  sed -n -e 's/^[[:space:]]*script[[:space:]]\{1,\}"\{0,1\}\([^"[:space:]]*\).*/\1/p' \
    -e 's/^[[:space:]]*notify[a-z_]*[[:space:]]\{1,\}"\{0,1\}\([^"[:space:]]*\).*/\1/p' /etc/keepalived/keepalived.conf |
    sort -u | while read -r f; do
    case $f in
      /etc/keepalived/*) ;;
      /bin/* | /sbin/* | /usr/bin/* | /usr/sbin/*) echo "needs $f" ;;
      /*) [ ! -f "$f" ] || echo "$f" ;;
      ?*) echo "needs $f" ;;
    esac
  done
done

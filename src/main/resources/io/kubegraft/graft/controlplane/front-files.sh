# shellcheck shell=sh
# Prints `file PATH` for the files of this host's $parts (haproxy, keepalived, kube-vip). Of the words $1… of the commands
# that keepalived runs it prints `called PATH` for a file of the host's owner, and `needs WORD` for a program of the system.
: "${parts?}"
for part in $parts; do
  case $part in
    haproxy | keepalived)
      find "/etc/$part" -type f ! -path '*/errors/*' ! -name '*~' ! -name '*.sample' ! -name '*.dpkg-*' ! -name '*.removed' \
        ! -name '*.kubegraft*' 2>/dev/null | sed 's/^/file /'
      ;;
  esac
  for f in "/etc/kubernetes/manifests/$part.yaml" "/etc/kubernetes/manifests/$part.yml"; do
    [ ! -e "$f" ] || echo "file $f"
  done
done
for word; do
  case $word in
    # This host's own: its keys, and what its programs write while they run.
    /etc/kubernetes/* | /etc/ssl/etcd/* | /root/.* | /dev/* | /proc/* | /sys/* | /run/* | /var/run/* | /var/log/* | /var/lib/* | *.log | *.pid) ;;
    /bin/* | /sbin/* | /usr/bin/* | /usr/sbin/* | [!/]*) ! command -v "$word" >/dev/null || echo "needs $word" ;;
    *) [ ! -f "$word" ] || echo "called $word" ;;
  esac
done

# What this host keeps that follows from who is control plane and who is etcd member. Prints one
# fact a line. Of certificate files only the certificate is printed, never a key.
set -u
fact() { echo "$1 $2"; }
# The file as its program has loaded it: a run may have been killed between a change and the restart.
loaded() { if [ -r "$1.kubegraft-loaded" ]; then cat "$1.kubegraft-loaded"; else cat "$1"; fi; }

if [ -r /etc/nginx/nginx.conf ]; then
  loaded /etc/nginx/nginx.conf |
    sed -n 's/^[[:space:]]*server[[:space:]]\{1,\}\([^;{[:space:]]*:[0-9]\{1,\}\)[^;{]*;.*/upstream \1/p'
fi

for f in /etc/kubernetes/*.conf /root/.kube/config; do
  [ -r "$f" ] || continue
  url=$(loaded "$f" | sed -n 's/^[[:space:]]*server:[[:space:]]*"\{0,1\}\([^"[:space:]]*\).*/\1/p' | head -n 1)
  [ -z "$url" ] || fact kubeconfig "$f $url"
done

# A kubelet makes a node of it, and an etcd a member.
service() {
  enabled=$(systemctl is-enabled "$1" 2>/dev/null)
  case $enabled in
    '' | not-found) ;;
    *) fact service "$1 $(systemctl is-active "$1" 2>/dev/null) $enabled" ;;
  esac
}
[ ! -r /etc/kubernetes/kubelet.conf ] || service kubelet.service
[ ! -r /etc/etcd.env ] || service etcd.service

if [ -r /etc/etcd.env ]; then
  sed -n 's/^ETCD_INITIAL_CLUSTER=//p' /etc/etcd.env | tr -d "\"'" | tr ',' '\n' | sed '/./s/^/peer /'
fi

for f in /etc/kubernetes/ssl/*.crt /etc/kubernetes/pki/*.crt /etc/kubernetes/pki/etcd/*.crt \
  /etc/ssl/etcd/ssl/*.pem /var/lib/kubelet/pki/kubelet-client-current.pem \
  /var/lib/kubelet/pki/kubelet.crt; do
  [ -r "$f" ] || continue
  pem=$(sed -n '/-BEGIN CERTIFICATE-/,/-END CERTIFICATE-/p;/-END CERTIFICATE-/q' "$f" | base64 | tr -d '\n')
  [ -z "$pem" ] || fact certificate "$f $pem"
done
for f in /etc/kubernetes/*.conf; do
  [ -r "$f" ] || continue
  pem=$(sed -n 's/^[[:space:]]*client-certificate-data:[[:space:]]*//p' "$f" | head -n 1 | tr -d '"')
  [ -z "$pem" ] || fact certificate "$f $pem"
done
echo end

# shellcheck shell=sh
# Takes back what address-stop.sh did to $parts.
: "${parts?}"
for part in $parts; do
  for f in /etc/kubernetes/removed/"$part".y*ml; do
    [ ! -e "$f" ] || mv "$f" /etc/kubernetes/manifests/ || exit 1
  done
  [ "$part" != keepalived ] || [ -e /etc/kubernetes/manifests/keepalived.yaml ] ||
    [ -e /etc/kubernetes/manifests/keepalived.yml ] || systemctl enable --now keepalived.service
  [ "$part" != kube-vip-ds ] || systemctl enable --now kubelet.service
done

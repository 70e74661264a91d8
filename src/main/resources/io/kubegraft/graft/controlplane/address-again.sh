# shellcheck shell=sh
# Takes back what address-stop.sh did.
for f in /etc/kubernetes/removed/keepalived.y*ml /etc/kubernetes/removed/kube-vip.y*ml; do
  [ ! -e "$f" ] || mv "$f" /etc/kubernetes/manifests/ || exit 1
done
[ ! -e /etc/keepalived/keepalived.conf ] || [ -e /etc/kubernetes/manifests/keepalived.yaml ] ||
  [ -e /etc/kubernetes/manifests/keepalived.yml ] || systemctl enable --now keepalived.service

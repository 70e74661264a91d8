# shellcheck shell=sh disable=SC2013
# Deletes the keys of a member. A node that stays keeps the certificate that its API server, or its pod network, shows etcd.
: "${stays?}"
d=/etc/ssl/etcd
[ -d "$d" ] || exit 0
if [ "$stays" = 0 ]; then rm -rf "$d"; exit; fi
keep=$(for f in $(grep -o '/etc/ssl/etcd/[^ ,\"]*' /etc/kubernetes/manifests/kube-apiserver.yaml 2>/dev/null); do
  echo "$f"; readlink -f "$f"; done)
for f in "$d"/ssl/*; do
  case $f in
    */ca.pem) continue ;;
    */node-*) [ -n "$keep" ] || continue ;;
  esac
  echo "$keep" | grep -qxF "$f" || rm -f "$f"
done

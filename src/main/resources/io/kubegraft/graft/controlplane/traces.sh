# shellcheck shell=sh
# What a join has left of a control plane; "$@" are its kubeconfigs.
cd /etc/kubernetes 2>/dev/null || exit 0
[ -s kubelet.conf ] && echo joined
systemctl is-active --quiet kubelet.service && echo kubelet
manifest=manifests/kube-apiserver.yaml
if [ -r $manifest ]; then
  port=$(sed -n 's/^ *- *--secure-port=//p' $manifest | head -n 1)
  echo "port ${port:-6443}"
fi
for f in "$@"; do
  [ -r "$f" ] && echo "server $f $(sed -n 's/^ *server: *//p' "$f" | head -n 1)"
done
exit 0

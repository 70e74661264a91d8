# shellcheck shell=sh
# Stops $parts (keepalived, kube-vip, kube-vip-ds) on this host, for good, and sees that the virtual addresses ($1…) are
# gone. For kube-vip-ds the kubelet must have been stopped.
. ./kube-vip-pod.sh
set -u
: "${parts?}"
keep=/etc/kubernetes/removed
processes() { for part in $parts; do pod_processes "$part"; done; }
# Before the manifests go: they may give their pods other names.
pids=$(processes)
runs() {
  for p in $pids; do
    if is_program "$p" keepalived || is_program "$p" kube-vip; then return 0; fi
  done
  [ -n "$(processes)" ]
}
for part in $parts; do
  [ "$part" != keepalived ] || systemctl disable --now keepalived.service 2>/dev/null
  for f in /etc/kubernetes/manifests/"$part".y*ml; do
    [ ! -e "$f" ] || { install -d -m 0700 $keep && mv "$f" $keep/ || exit 1; }
  done
done
for p in $pids; do kill -TERM "$p" 2>/dev/null; done
n=0
while [ $n -lt $((100 * ${timeout_factor:?})) ]; do
  here='' pod=
  case $parts in *kube-vip-ds*) pod=$(kube_vip_pod) ;; esac
  # On TERM it gives its lease up, so that another one takes over at once.
  for p in $pod; do
    if [ $n -lt $((50 * timeout_factor)) ]; then kill -TERM "$p"; else kill -KILL "$p"; fi 2>/dev/null
  done
  for a; do [ -z "$(ip -o addr show to "$a")" ] || here=$a; done
  [ -n "$here$pod" ] || exit 0
  # Nobody is left who would take it away.
  if [ $n -gt 10 ] && [ -z "$pod" ] && ! runs; then
    ip -o addr show to "$here" | sed -n '1s/^[0-9]*: *\([^ ]*\) *[^ ]* *\([^ ]*\).*/\1 \2/p' | while read -r link address; do
      ip addr del "$address" dev "$link"
    done
  fi
  n=$((n + 1))
  sleep 0.2
done
echo "${here:-kube-vip} is still on this host" >&2
exit 1

# shellcheck shell=sh disable=SC2013
# Stops what may take a virtual address ($1…) on this host, for good, and sees that the addresses are gone. What a kubelet
# starts again (a DaemonSet's pod) has given its address away by then.
set -u
keep=/etc/kubernetes/removed
is() {
  first=$(tr '\0' '\n' <"$1/cmdline" 2>/dev/null | head -n 1)
  [ "${first##*/}" = "$2" ]
}
of() {
  for c in $(grep -l "$1" /proc/[0-9]*/cmdline 2>/dev/null); do
    is "${c%/cmdline}" "$1" && echo "${c%/cmdline}"
  done
}
systemctl disable --now keepalived.service 2>/dev/null
for f in /etc/kubernetes/manifests/keepalived.y*ml /etc/kubernetes/manifests/kube-vip.y*ml; do
  [ ! -e "$f" ] || { install -d -m 0700 $keep && mv "$f" $keep/ || exit 1; }
done
for p in $(of keepalived; of kube-vip); do kill -TERM "${p#/proc/}" 2>/dev/null; done
n=0
while [ $n -lt 100 ]; do
  here=
  for a; do [ -z "$(ip -o addr show to "$a")" ] || here=$a; done
  [ -n "$here" ] || exit 0
  # Nobody is left who would take it away.
  if [ $n -gt 10 ] && [ -z "$(of keepalived; of kube-vip)" ]; then
    ip -o addr show to "$here" | sed -n '1s/^[0-9]*: *\([^ ]*\) *[^ ]* *\([^ ]*\).*/\1 \2/p' | while read -r link address; do
      ip addr del "$address" dev "$link"
    done
  fi
  n=$((n + 1))
  sleep 0.2
done
echo "$here is still on this host" >&2
exit 1

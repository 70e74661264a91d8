#!/usr/bin/env bash
# Makes DEST/*.tar: the images of the site. They are those in PLAIN, with a kube-proxy that has nft, and with flanneld and
# metrics-server from PROGRAMS.
# Usage: site-images.sh PLAIN PROGRAMS DEST WORK
set -euo pipefail
LAB_DIR=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
plain=$1 programs=$2 dest=$3 work=$4
for f in common era cache debian; do
  # shellcheck source=/dev/null
  . "$LAB_DIR/lib/$f.sh"
done
# shellcheck source=../lib/image.sh
. "$LAB_DIR/lib/image.sh"
era_set "$ERA"
era_versions

with_nft() {
  put "$1" /usr/sbin/nft "$debian/usr/sbin/nft"
  with_libraries "$1" "$debian/usr/sbin/nft"
  # Without it nft lists tcp as 6, and a kube-proxy that starts again deletes all Services as unknown.
  put "$1" /etc/protocols "$debian/etc/protocols"
}

debian_install binutils
debian_update
debian_unpack "$debian" busybox-static nftables libnftables1 libnftnl11 libmnl0 libxtables12 libjansson4 libgmp10 libedit2 libtinfo6 \
  libbsd0 libmd0 libc6 iptables netbase

find "$plain" -name '*.tar' ! -name kube-proxy.tar -exec ln -t "$dest" {} +

put_program kube-proxy kube-proxy
with_nft kube-proxy
image kube-proxy "$ERA_REGISTRY/kube-proxy:$ERA_KUBERNETES" '[]'

busybox_tools flannel
with_nft flannel
# It removes its rules of iptables when it starts, also with nftables.
put flannel /usr/sbin/iptables "$debian/usr/sbin/xtables-nft-multi"
put flannel /usr/sbin/ip6tables "$debian/usr/sbin/xtables-nft-multi"
with_libraries flannel "$debian/usr/sbin/xtables-nft-multi"
put flannel /opt/bin/flanneld "$programs/bin/flanneld"
put flannel /lab-flannel "$LAB_DIR/files/site/images/lab-flannel"
image flannel docker.io/library/lab-flannel:1 '["/opt/bin/flanneld"]'

put metrics-server /metrics-server "$programs/bin/metrics-server"
image metrics-server docker.io/library/lab-metrics-server:1 '["/metrics-server"]' Entrypoint

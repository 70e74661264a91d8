#!/usr/bin/env bash
# Makes DEST/*.tar: container images as OCI archives, one per image, from static binaries and Debian's packages.
# There is no registry: nodes have what was imported, and nothing else. Layers are compressed, and the index of each
# image names a second platform that nobody has here, as those of nginx and busybox do.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
LAB_DIR=$(cd "$here/.." && pwd)
for f in common era cache debian; do
  # shellcheck source=/dev/null
  . "$LAB_DIR/lib/$f.sh"
done
dest=$1 work=$2
# shellcheck source=../lib/image.sh
. "$LAB_DIR/lib/image.sh"
era_set "$ERA"
era_versions

debian_install binutils gcc libc6-dev
debian_update
debian_unpack "$debian" busybox-static iptables conntrack nginx nginx-common libnginx-mod-stream libc6 libcrypt1 \
  libpcre2-8-0 "$(debian_one_of libssl3t64 libssl3)" zlib1g libip4tc2 libip6tc2 libxtables12 libmnl0 libnetfilter-conntrack3 libnfnetlink0 \
  libnftnl11 ipset "$(debian_one_of libipset13t64 libipset13)" netbase

for name in kube-apiserver kube-controller-manager kube-scheduler; do
  put_program "$name" "$name"
  image "$name" "$ERA_REGISTRY/$name:$ERA_KUBERNETES" '[]'
done

# Of clusters that kubeadm runs etcd for.
for name in etcd etcdctl etcdutl; do put_program etcd "$name"; done
image etcd "$ERA_REGISTRY/etcd:${ERA_ETCD#v}-0" '[]'

gcc -Os -static -o "$work/pause" "$files/pause.c"
put pause /pause "$work/pause"
image pause "$ERA_REGISTRY/pause:$ERA_PAUSE" '["/pause"]' Entrypoint

put_program kube-proxy kube-proxy
put kube-proxy /usr/sbin/xtables-nft-multi "$debian/usr/sbin/xtables-nft-multi"
put kube-proxy /usr/sbin/conntrack "$debian/usr/sbin/conntrack"
for name in iptables iptables-save iptables-restore ip6tables ip6tables-save ip6tables-restore; do
  ln -s xtables-nft-multi "$work/rootfs/kube-proxy/usr/sbin/$name"
done
mkdir -p "$work/rootfs/kube-proxy/usr/lib/$triplet/xtables" "$work/rootfs/kube-proxy/run"
cp "$debian/usr/lib/$triplet"/xtables/*.so "$work/rootfs/kube-proxy/usr/lib/$triplet/xtables/"
# IPVS mode needs ipset. Without /etc/protocols it adds no entries: kube-proxy is Ready, and Services don't work.
ipset=$(find "$debian" -type f -path '*sbin/ipset')
put kube-proxy /usr/sbin/ipset "$ipset"
put kube-proxy /etc/protocols "$debian/etc/protocols"
with_libraries kube-proxy "$debian/usr/sbin/xtables-nft-multi" "$debian/usr/sbin/conntrack" "$ipset" \
  "$debian/usr/lib/$triplet"/xtables/*.so
image kube-proxy "$ERA_REGISTRY/kube-proxy:$ERA_KUBERNETES" '[]'

# Debian's nginx has the stream module apart, and Kubespray's nginx.conf loads no module: the image's command does.
put nginx /usr/sbin/nginx "$debian/usr/sbin/nginx"
put nginx /usr/lib/nginx/modules/ngx_stream_module.so "$debian/usr/lib/nginx/modules/ngx_stream_module.so"
with_libraries nginx "$debian/usr/sbin/nginx" "$debian/usr/lib/nginx/modules/ngx_stream_module.so"
mkdir -p "$work"/rootfs/nginx/{etc/nginx,run,tmp,var/log/nginx,var/lib/nginx}
cp "$files/nginx/passwd" "$files/nginx/group" "$work/rootfs/nginx/etc/"
image nginx "docker.io/library/nginx:$ERA_NGINX" \
  '["/usr/sbin/nginx","-g","load_module /usr/lib/nginx/modules/ngx_stream_module.so; daemon off;"]'

busybox_tools busybox
image busybox docker.io/library/busybox:1.35 '["/bin/sh"]'

busybox_tools lab-cni
put_program lab-cni kubectl
put lab-cni /usr/local/bin/lab-cni "$files/lab-cni"
image lab-cni docker.io/library/lab-cni:1 '["/usr/local/bin/lab-cni"]'

put coredns /coredns "$(program coredns)"
mkdir -p "$work/rootfs/coredns/etc" "$work/rootfs/coredns/tmp"
image coredns "$ERA_REGISTRY/coredns/coredns:$ERA_COREDNS" '["/coredns"]' Entrypoint

#!/usr/bin/env bash
# Makes DEST: Flannel and metrics-server as their makers release them, from the Go modules that PROGRAMS was built from.
# Only Flannel's CNI plugin is the lab's own. Needs helm or micromamba on PATH.
# Usage: addons.sh PROGRAMS DEST WORK
set -euo pipefail
LAB_DIR=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
programs=$1 dest=$2 work=$3
for f in common cache debian; do
  # shellcheck source=/dev/null
  . "$LAB_DIR/lib/$f.sh"
done
# shellcheck source=../lib/image.sh
. "$LAB_DIR/lib/image.sh"

module() { (cd "$LAB_DIR/programs/site" && go mod download "$1" && go list -m -f '{{.Dir}}' "$1"); }
image_in() { grep -m1 -oE "[^ ]+/$2:[^ ]+" "$1"; }
flannel=$(module github.com/flannel-io/flannel) metrics=$(module sigs.k8s.io/metrics-server)

mkdir -p "$dest"/{manifests,charts,bin}
if ! helm=$(command -v helm); then
  micromamba create --yes --root-prefix "$work/root" --prefix "$work/env" --override-channels --channel conda-forge --no-deps kubernetes-helm==3.19.0
  helm=$work/env/bin/helm
fi
cp "$helm" "$dest/bin/"
"$helm" package "$flannel/chart/kube-flannel" --destination "$dest/charts"
manifest=$dest/manifests/flannel-${flannel##*@}.yaml components=$dest/manifests/metrics-server-${metrics##*@}.yaml
cat "$flannel/Documentation/kube-flannel.yml" >"$manifest"
"$(program kubectl)" kustomize "$metrics/manifests/overlays/release" >"$components"

debian_install binutils
debian_update
debian_unpack "$debian" busybox-static iptables libxtables12 libnftnl11 libmnl0 libc6

busybox_tools flannel
for name in ip{,6}tables{,-restore,-save}; do put flannel "/usr/sbin/$name" "$debian/usr/sbin/xtables-nft-multi"; done
with_libraries flannel "$debian/usr/sbin/xtables-nft-multi"
cp -r "$debian/usr/lib/$triplet/xtables" "$work/rootfs/flannel/usr/lib/$triplet/"
put flannel /opt/bin/flanneld "$programs/bin/flanneld"
image flannel "$(image_in "$manifest" flannel)" '["/opt/bin/flanneld"]'

busybox_tools plugin
# Flannel's own plugin does not need the API.
sed '/curl /,/refuse /d' "$LAB_DIR/files/site/images/lab-flannel" | put plugin /flannel /dev/stdin
image plugin "$(image_in "$manifest" flannel-cni-plugin)" '["/flannel"]'

put metrics-server /metrics-server "$programs/bin/metrics-server"
image metrics-server "$(image_in "$components" metrics-server)" '["/metrics-server"]' Entrypoint

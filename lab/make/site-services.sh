#!/usr/bin/env bash
# Makes DEST: what the site's servers (lib/site.sh) are and serve.
#   debian/    the registry, the proxy and a web server, unpacked
#   coredns    the resolver
#   tls/       the site's CA, and the registry's certificate
#   registry/  one image that no node has
#   packages/  what Kubespray installs and the base (BASE_ROOT) lacks
# Usage: site-services.sh BASE_ROOT DEST WORK
set -euo pipefail
LAB_DIR=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
# shellcheck disable=SC2034 # packages.sh reads it.
BASE_ROOT=$1 services=$2 work=$3
dest=$work
for f in common cache debian packages site image; do
  # shellcheck source=/dev/null
  . "$LAB_DIR/lib/$f.sh"
done

debian_update
debian=$services/debian
debian_unpack "$debian" docker-registry tinyproxy-bin busybox-static
cp "$(program coredns)" "$services/"
packages_repository "$services/packages" "${SITE_PACKAGES[@]}"

mkdir "$services/tls"
cd "$services/tls"
certificate() { openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3650 "$@"; }
certificate -subj '/CN=CA of the site' -keyout "$work/ca.key" -out ca.crt
certificate -subj "/CN=$SITE_REGISTRY" -keyout registry.key -out registry.crt -CA ca.crt -CAkey "$work/ca.key" \
  -addext "subjectAltName=DNS:$SITE_REGISTRY" -addext basicConstraints=critical,CA:FALSE

busybox_tools shop
echo 'from the registry' >"$work/rootfs/shop/origin"
image shop "$SITE_REGISTRY:5000/shop:1" '["/bin/httpd","-f","-p","8080","-h","/"]'

# Into the folders in which the registry keeps what was pushed to it.
store=$services/registry/docker/registry/v2
link() { mkdir -p "$store/repositories/shop/$1" && printf 'sha256:%s' "$2" >"$store/repositories/shop/$1/link"; }
tar -C "$work" -xf "$dest/shop.tar"
for file in "$work"/blobs/sha256/*; do
  digest=${file##*/}
  install -D -m 0644 "$file" "$store/blobs/sha256/${digest:0:2}/$digest/data"
  if grep -q '^{"schemaVersion"' "$file"; then link "_manifests/revisions/sha256/$digest" "$digest"; else link "_layers/sha256/$digest" "$digest"; fi
done
link _manifests/tags/1/current "$(grep -oE '[0-9a-f]{64}' "$work/index.json")"

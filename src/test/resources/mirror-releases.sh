#!/usr/bin/env bash
# mirror-releases.sh RELEASES MIRROR: lays the Kubernetes and etcd of a folder of releases out as a mirror has them: a
# folder for each site, as under Kubespray's files_repo, and a registry.
set -euo pipefail
releases=$1 mirror=$2
arch=$(dpkg --print-architecture)

for folder in "$releases"/v*; do
  version=${folder##*/} bare=${folder##*/v}
  site=$mirror/dl.k8s.io/release/$version/bin/linux/$arch
  mkdir -p "$site"
  echo "$version" >"$mirror/dl.k8s.io/release/stable-${bare%.*}.txt"
  while read -r sum file; do
    ln -s "$folder/linux-$arch/$file" "$site/"
    echo "$sum" >"$site/$file.sha256"
  done <"$folder/linux-$arch/SHA256SUMS"
done

registry=$mirror/v2/etcd
mkdir -p "$registry"/{blobs,manifests}
for archive in "$releases/etcd/linux-$arch"/*.tar.gz; do
  version=${archive##*/etcd-} version=${version%.tar.gz}
  site=$mirror/github.com/etcd-io/etcd/releases/download/$version
  mkdir -p "$site"
  ln -s "$archive" "$site/etcd-$version-linux-$arch.tar.gz"
  (cd "$site" && sha256sum etcd-* >SHA256SUMS)

  image=$mirror/image-$version
  mkdir "$image"
  tar -C "$image" -xf "${archive%.gz}"
  for blob in "$image"/blobs/sha256/*; do
    for kind in blobs manifests; do ln -sf "$blob" "$registry/$kind/sha256:${blob##*/}"; done
  done
  ln -s "$(grep -o 'sha256:[0-9a-f]*' "$image/index.json")" "$registry/manifests/${version#v}-0"
done

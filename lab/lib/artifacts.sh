# shellcheck shell=bash
# shellcheck disable=SC2153 # cache.sh and era.sh set them.
# What `kubegraft create` needs of the lab.

# cmd_artifacts ERA FOLDER [--addons]: the layout that `kubegraft fetch -i` leaves, and FOLDER/lab.yml with the variables for it.
cmd_artifacts() {
  local root system name
  cmd_release "$1" "$2"
  root=$(readlink -f "$2") system=linux-$(dpkg --print-architecture)
  tar -C "$(dirname "$(program loopback)")" -cf - . | gzip -1 | companion cni-plugins "v$(version_of loopback).tar.gz"
  tar -C "$(dirname "$(program crictl)")" -cf - crictl | gzip -1 | companion crictl "v$(version_of crictl).tar.gz"
  for name in pause nginx busybox lab-cni; do add_image "$CACHE/$IMAGES/$name.tar"; done
  cp "$LAB_DIR/files/cluster/lab-cni.yml" "$root/"
  {
    for name in etcd containerd runc coredns crictl; do echo "${name}_version: $(version_of "$name")"; done
    echo "cni_version: $(version_of loopback)"
    echo 'kubegraft_extra_images: [docker.io/library/busybox:1.35]'
    if [ -n "${3:-}" ]; then
      add_addons
    else
      printf 'kube_network_plugin: custom_cni\ncustom_cni_manifests: ["%s"]\n' "$root/lab-cni.yml"
    fi
  } >"$root/lab.yml"
  say "use it with: kubegraft create --artifacts $2 -e @$2/lab.yml"
}

version_of() { sed 's/^v//' "$(dirname "$(program "$1")")/../version"; }

# add_file FILE PLACE
add_file() {
  install -D -m 0644 "$1" "$root/$2"
  (cd "$root/${2%/*}" && sha256sum "${2##*/}" >"${2##*/}.sha256")
}

add_image() { add_file "$1" "images/$system/$(tar -xOf "$1" index.json | sed 's/.*image.name":"\([^"]*\)".*/\1/' | tr /: __).tar"; }

# Prints their variables.
add_addons() {
  local addons file helm
  site_make_programs >&2
  addons=addons-$(key_of "$SITE_PROGRAMS" "$(hash_of "$LAB_DIR/make/addons.sh" "$LAB_DIR/lib/image.sh" "$LAB_DIR/files/site/images")")
  [ -d "$CACHE/$addons" ] || go_get >&2
  artefact "$addons" 'Flannel, metrics-server and Helm' "$LAB_DIR/make/addons.sh" "$CACHE/$SITE_PROGRAMS" >&2
  addons=$CACHE/$addons
  for file in "$addons"/*.tar; do add_image "$file"; done
  for file in "$addons"/{manifests,charts}/*; do add_file "$file" "${file#"$addons"/}"; done
  helm=$("$addons/bin/helm" version --short | grep -oE '^v?[0-9]+\.[0-9]+\.[0-9]+')
  tar -C "$addons" --transform "s/^bin/$system/" -cf - bin | gzip -1 | companion helm "v${helm#v}.tar.gz"
  printf 'kube_network_plugin: flannel\nhelm_version: %s\n' "${helm#v}"
}

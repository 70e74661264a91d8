# shellcheck shell=bash
# shellcheck disable=SC2154 # The script that packs images sets dest and work.
# Container images as OCI archives, from static binaries and Debian's packages that are unpacked in $debian.

debian_install pigz
files=$LAB_DIR/files/images
debian=$work/debian
architecture=$(dpkg --print-architecture)
case $architecture in
  amd64) triplet=x86_64-linux-gnu loader=/lib64/ld-linux-x86-64.so.2 ;;
  arm64) triplet=aarch64-linux-gnu loader=/lib/ld-linux-aarch64.so.1 ;;
  *) echo "images are made for amd64 and arm64, not $architecture" >&2; exit 1 ;;
esac

# image FILE REF COMMAND-JSON [KEY]: packs $work/rootfs/FILE. KEY is Cmd or Entrypoint.
image() {
  local file=$1 ref=$2 command=$3 key=${4:-Cmd} dir=$work/pack/$1 diff layer config manifest index
  mkdir -p "$dir/blobs/sha256"
  tar -C "$work/rootfs/$file" --sort=name --owner=0 --group=0 --numeric-owner --mtime=@1610544489 -cf "$dir/layer.tar" .
  diff=$(sha256sum "$dir/layer.tar" | cut -d' ' -f1)
  pigz -n -6 "$dir/layer.tar"
  layer=$(blob "$dir" application/vnd.oci.image.layer.v1.tar+gzip "$dir/layer.tar.gz")
  cat >"$dir/config" <<JSON
{"architecture":"$architecture","os":"linux","created":"2021-01-13T13:28:09Z",
 "config":{"Env":["PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"],"$key":$command},
 "rootfs":{"type":"layers","diff_ids":["sha256:$diff"]}}
JSON
  config=$(blob "$dir" application/vnd.oci.image.config.v1+json "$dir/config")
  echo "{\"schemaVersion\":2,\"mediaType\":\"application/vnd.oci.image.manifest.v1+json\",\"config\":{$config},\"layers\":[{$layer}]}" >"$dir/manifest"
  manifest=$(blob "$dir" application/vnd.oci.image.manifest.v1+json "$dir/manifest")
  cat >"$dir/index" <<JSON
{"schemaVersion":2,"mediaType":"application/vnd.oci.image.index.v1+json","manifests":[
 {$manifest,"platform":{"architecture":"$architecture","os":"linux"}},
 {"mediaType":"application/vnd.oci.image.manifest.v1+json","digest":"sha256:$(echo "$ref, linux/386" | sha256sum | cut -d' ' -f1)","size":528,
  "platform":{"architecture":"386","os":"linux"}}]}
JSON
  index=$(blob "$dir" application/vnd.oci.image.index.v1+json "$dir/index")
  echo '{"imageLayoutVersion":"1.0.0"}' >"$dir/oci-layout"
  echo "{\"schemaVersion\":2,\"manifests\":[{$index,\"annotations\":{\"io.containerd.image.name\":\"$ref\"}}]}" >"$dir/index.json"
  tar -C "$dir" -cf "$dest/$file.tar" oci-layout index.json blobs
  rm -rf "$dir"
  echo "$file: $ref"
}

# blob FOLDER MEDIA-TYPE FILE: moves FILE to where its digest says, and prints how an index speaks of it.
blob() {
  local digest size
  digest=$(sha256sum "$3" | cut -d' ' -f1) size=$(stat -c %s "$3")
  mv "$3" "$1/blobs/sha256/$digest"
  echo "\"mediaType\":\"$2\",\"digest\":\"sha256:$digest\",\"size\":$size"
}

# put ROOTFS TARGET FILE: one file into an image.
put() { install -D -m 0755 "$3" "$work/rootfs/$1$2"; }

# put_program ROOTFS NAME: a binary of the era. Those of conda-forge need the dynamic loader.
put_program() {
  local binary
  binary=$(program "$2")
  put "$1" "/usr/local/bin/$2" "$binary"
  [[ $(readelf -l "$binary") != *INTERP* ]] || with_libraries "$1" "$binary"
}

# with_libraries ROOTFS FILE...: puts what the ELF FILEs need, and the loader, from the unpacked packages.
with_libraries() {
  local rootfs=$1 lib found
  shift
  put "$rootfs" "$loader" "$(find "$debian" -name "${loader##*/}" -exec readlink -f {} \; | head -n1)"
  local todo=("$@") file
  while [ ${#todo[@]} -gt 0 ]; do
    file=${todo[0]}
    todo=("${todo[@]:1}")
    for lib in $(readelf -d "$file" | sed -n 's/.*(NEEDED).*\[\(.*\)\]/\1/p'); do
      [ -e "$work/rootfs/$rootfs/usr/lib/$triplet/$lib" ] && continue
      found=$(find "$debian" -name "$lib" -path "*$triplet/*" | head -n1)
      [ -n "$found" ] || { echo "$file needs $lib, and no unpacked package has it" >&2; exit 1; }
      put "$rootfs" "/usr/lib/$triplet/$lib" "$(readlink -f "$found")"
      todo+=("$(readlink -f "$found")")
    done
  done
}

# busybox under all its names. (Its wget crashes with -T, in Debian's static build: use timeout.)
busybox_tools() {
  local rootfs=$1 tool busybox
  busybox=$(find "$debian" -type f -path '*/bin/busybox' -print -quit)
  mkdir -p "$work/rootfs/$rootfs"/{etc,tmp,root}
  cp "$files"/busybox/* "$work/rootfs/$rootfs/etc/"
  put "$rootfs" /bin/busybox "$busybox"
  for tool in $("$busybox" --list); do
    [ "$tool" = busybox ] || ln -sf busybox "$work/rootfs/$rootfs/bin/$tool"
  done
}

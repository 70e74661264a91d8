# shellcheck shell=sh
# export_blobs IMAGE…: prints an OCI archive of the files in containerd's content store, without the blobs that $present lists.
# `ctr images export` has the daemon read each blob, and hashes it: that is a third of a copy's work, on a host in service.
# The receiver hashes them anyway. Returns, before it has printed anything, where the store is not as expected; else exits.
: "${present?}"

# The blobs that a manifest or an index names, as far as this host has them.
named_by() {
  grep -oE '"digest" *: *"sha256:[0-9a-f]{64}' "$store/blobs/sha256/$1" | while read -r blob; do
    [ ! -f "$store/blobs/sha256/${blob##*:}" ] || echo "${blob##*:}"
  done
}

export_blobs() {
  store=$(ctr plugins ls -d type==io.containerd.content.v1 2>/dev/null | sed -n 's/^[[:space:]]*root[[:space:]]*\(\/.*\)/\1/p')
  [ -n "$store" ] && [ -d "$store/blobs/sha256" ] && table=$(ctr -n k8s.io images ls) || return 0
  entries='' blobs=''
  for image; do
    case $image in *[!A-Za-z0-9._:/@+-]*) return 0 ;; esac
    found=$(echo "$table" | while read -r name type digest _; do [ "$name" != "$image" ] || echo "$type $digest"; done)
    type=${found% *} top=${found#* sha256:}
    [ -f "$store/blobs/sha256/$top" ] || return 0
    entries=$entries${entries:+,}$(printf '{"mediaType":"%s","digest":"sha256:%s","size":%s,"annotations":{"%s":"%s"}}' \
      "$type" "$top" "$(wc -c <"$store/blobs/sha256/$top")" io.containerd.image.name "$image")
    blobs="$blobs $top"
    for blob in $(named_by "$top"); do
      blobs="$blobs $blob"
      case $type in *index* | *list*) blobs="$blobs $(named_by "$blob")" ;; esac
    done
  done
  layout=
  # A lost connection can end tar just before SIGTERM arrives, which must not interrupt rm.
  trap 'trap "" TERM HUP; rm -rf "$layout"' EXIT
  trap 'exit 143' TERM HUP
  trap : PIPE
  layout=$(mktemp -d /run/kubegraft.XXXXXX) || return 0
  echo '{"imageLayoutVersion":"1.0.0"}' >"$layout/oci-layout"
  echo "{\"schemaVersion\":2,\"manifests\":[$entries]}" >"$layout/index.json"
  ln -s "$store/blobs" "$layout/blobs"
  set -- oci-layout index.json
  for blob in $blobs; do
    case "$present $*" in *"$blob"*) ;; *) set -- "$@" "blobs/sha256/$blob" ;; esac
  done
  tar -C "$layout" -cf - "$@"
  exit
}

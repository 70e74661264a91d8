# shellcheck shell=bash
# Add-ons that the lab can't build. They come from a directory in the layout of `kubegraft fetch -i`, and addons/files
# lists what each consists of.

EXIT_ADDON_ABSENT=2

# cmd_import SOURCE DIRECTORY [ADDON...]: verifies the add-ons in SOURCE, copies them, and prints where they came from.
# Exits with 2 if SOURCE has no file of them at all, and with 1 if one is missing or wrong.
cmd_import() {
  local source=$1 dest=$2 architecture addon name path problem digests='' found='' paths=() problems=()
  local known
  known=$(cut -d' ' -f1 "$LAB_DIR/addons/files" | uniq | xargs)
  architecture=$(dpkg --print-architecture)
  local next="Next, on a connected machine: ./kubegraft fetch -i lab/addons/inventory.ini --arch $architecture --into ${source@Q}"
  shift 2
  for addon; do [[ " $known " = *" $addon "* ]] || fail "there is no add-on '$addon'; use one of: $known"; done
  [ -d "$source" ] || fail "$source is not a directory"$'\n'"$next"

  while read -r addon name; do
    [[ $# = 0 || " $* " = *" $addon "* ]] || continue
    path=$name
    [[ $name != *:* ]] || path=images/linux-$architecture/${name//[\/:]/_}.tar
    [ ! -e "$source/$path" ] || found=yes
    problem=$(addon_problem "$source" "$path" "$name" "$architecture")
    paths+=("$path" "$path.sha256")
    if [ -n "$problem" ]; then
      problems+=("  $path: $problem")
    elif [ "$path" != "$name" ]; then
      digests+=" ${name##*/}@$(tar -xOf "$source/$path" index.json | first_digest | cut -c1-12)"
    fi
  done <"$LAB_DIR/addons/files"

  if [ ${#problems[@]} -gt 0 ]; then
    say "$source has missing or wrong files:"
    printf '%s\n' "${problems[@]}" "$next" >&2
    [ -n "$found" ] || exit "$EXIT_ADDON_ABSENT"
    exit 1
  fi
  mkdir -p "$dest"
  dest=$(readlink -f "$dest")
  [ "$dest" -ef "$source" ] || (cd "$source" && cp --parents --dereference -t "$dest" "${paths[@]}")
  echo "$(addon_origin "$source");$digests"
}

addon_origin() { if [ -s "$1/ORIGIN" ]; then head -n1 "$1/ORIGIN" | tr -d '[:cntrl:]'; else echo 'kubegraft fetch'; fi; }

first_digest() { grep -oE 'sha256:[0-9a-f]{64}' | sed -n '1s/sha256://p'; }

# addon_problem SOURCE PATH NAME ARCHITECTURE: prints why the file can't be used, if it can't.
addon_problem() {
  local file=$1/$2 name=$3 architecture=$4 index config
  if [ ! -f "$file" ]; then
    echo 'missing'
  elif [ ! -f "$file.sha256" ]; then
    echo 'incomplete: it has no .sha256 file'
  elif [ "$(sha256sum <"$file" | cut -c1-64)" != "$(head -c64 "$file.sha256")" ]; then
    echo 'does not match its checksum. Delete it'
  elif [ "$2" = "$name" ]; then
    return 0
  elif ! index=$(archive_json "$file" index.json) || [[ $index != *"\"io.containerd.image.name\":\"$name\""* ]]; then
    echo "not an OCI archive of $name. Delete it"
  elif ! config=$(image_config "$file" "$index") || [[ $config != *"\"architecture\":\"$architecture\""* ]]; then
    echo "not a single image for linux/$architecture. Delete it"
  # fetch writes no entries for directories, unlike tar, ctr and skopeo.
  elif [ ! -s "$1/ORIGIN" ] && [ -n "$(tar -tf "$file" | sed -n '/\/$/p')" ]; then
    echo "not written by kubegraft fetch. Say where it came from in $1/ORIGIN"
  fi
}

# archive_json ARCHIVE MEMBER: without white space.
archive_json() { tar -xOf "$1" "$2" 2>/dev/null | tr -d ' \t\n'; }

# image_config ARCHIVE INDEX
image_config() {
  local manifest
  manifest=$(archive_json "$1" "blobs/sha256/$(first_digest <<<"$2")") || return 1
  archive_json "$1" "blobs/sha256/$(first_digest <<<"${manifest#*\"config\":}")"
}

# shellcheck shell=bash
# Artefacts: what takes long to make is made once. Each lies in the cache as NAME-KEY, where KEY is a hash of the
# files that make it; it is made in a folder of another name and renamed when whole, so a half-made one is never used.

# hash_of FILE-OR-FOLDER...: a short hash of the contents of files, and of which of them can be executed.
hash_of() {
  local f
  for f; do
    if [ -d "$f" ]; then
      (cd "$f" && find . -type f -perm -u+x | sort && find . -type f -print0 | sort -z | xargs -0 sha256sum)
    else
      sha256sum <"$f"
    fi
  done | sha256sum | cut -c1-12
}

# key_of WORD...: the same of names and hashes.
key_of() { printf '%s\n' "$@" | sha256sum | cut -c1-12; }

# artefact NAME TITLE MAKER...: prints nothing; makes $CACHE/NAME unless it is there. MAKER gets DEST and WORK.
artefact() {
  try_artefact "$@"
  [ -d "$CACHE/$1" ] || part_failed "$2" "$LOGS/$1.log"
}

# try_artefact: as artefact, but if MAKER fails, it leaves the exit code in PART_EXIT.
try_artefact() {
  local name=$1 title=$2 temp began
  shift 2
  [ -d "$CACHE/$name" ] && return 0
  temp=$CACHE/making/$name
  discard "$temp"
  mkdir -p "$temp/dest" "$temp/work"
  began=$(now_ms)
  try_part "$title$(left_in_words)" "$LOGS/$name.log" nice -n 5 "$@" "$temp/dest" "$temp/work"
  if [ "$PART_EXIT" = 0 ]; then
    left_less "$name" $(($(now_ms) - began))
    sync -f "$temp/dest"
    mv -T "$temp/dest" "$CACHE/$name"
  fi
  discard "$temp"
}

# Removes a folder of the cache. Nothing of the lab is ever mounted in the machine's own mount namespace.
discard() {
  [ -e "$1" ] || return 0
  case $1 in "$CACHE"/?*) ;; *) fail "refusing to remove $1: it is not inside the cache $CACHE" ;; esac
  rm -rf --one-file-system "$1"
}

# The names of the artefacts of the era that was chosen. A later one's key covers the earlier ones that it is made from.
#   PARTS  where the era's programs lie; each has bin/
#   PLAIN_BASE, PLAIN_IMAGES  what BASE and IMAGES are, or at the site are made from
artefact_names() {
  local make=$LAB_DIR/make lib=$LAB_DIR/lib files=$LAB_DIR/files group trees more=()
  PARTS=()
  for group in "${ERA_GROUPS[@]}"; do
    PARTS+=("$(part_name "$group")")
  done
  PART_FOLDERS=${PARTS[*]/#/$CACHE/}
  era_versions
  BASE=$(base_name)
  IMAGES=images-$ERA-$(key_of "${PARTS[@]}" "$(hash_of "$make/images.sh" "$lib/image.sh" "$files/images")" "$ERA_REGISTRY $ERA_PAUSE $ERA_NGINX")
  PLAIN_BASE=$BASE PLAIN_IMAGES=$IMAGES
  trees=("$files/kubeadm" "$lib/packages.sh")
  [ "$MAKER" != kubeadm-keepalived ] || trees+=("$lib/makers/kubeadm.sh" "$files/keepalived")
  [[ $MAKER != kubespray* ]] || trees=("${ERA_TREES[@]/#/$files/}" "$lib/etcd-certificates.sh" "$lib/host-files.sh")
  if [ "$MAKER" = kubespray-site ]; then
    site_names
    trees+=("$lib/makers/kubespray.sh" "$files/site")
    more=("$SITE_SERVICES")
  fi
  if [ "$MAKER" = nobody ]; then
    START=blank-$(key_of "$IMAGES" "$(hash_of "$make/blank.sh" "$lib/host-files.sh")")
  else
    START=start-$ERA-$MAKER-$(key_of "${PARTS[@]}" "$BASE" "$IMAGES" "$ERA_KUBELET" "${more[@]}" \
      "$(hash_of "$make/start.sh" "$lib/makers/$MAKER.sh" "${trees[@]}" "$files/guest" "$files/cluster")")
  fi
  export BASE IMAGES PLAIN_BASE PLAIN_IMAGES START PART_FOLDERS
}

base_name() { echo "base-$(debian_suite)-$(hash_of "$LAB_DIR/make/base.sh" "$LAB_DIR/files/base")"; }

# program NAME: prints where the era's program of that name lies.
program() {
  local part
  for part in $PART_FOLDERS; do
    if [ -x "$part/bin/$1" ]; then
      echo "$part/bin/$1"
      return 0
    fi
  done
  echo "there is no program $1 in $PART_FOLDERS" >&2
  return 1
}

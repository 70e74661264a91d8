# shellcheck shell=sh
# Programs take the place of others, each whole or not at all. What was replaced last is kept.
. ./lock-files.sh
replaced=/var/lib/kubegraft/replaced
# put NEW PLACE: with the owner and mode of the one that is there.
put() (
  lock_files
  stage "$1" "$2"
  mv -f "$2.kubegraft" "$2"
  label "$2"
)

# stage NEW PLACE: PLACE.kubegraft, ready for the rename.
stage() {
  (umask 077 && cp "$1" "$2.kubegraft")
  if [ -e "$2" ]; then
    chown "$(stat -c %u:%g "$2")" "$2.kubegraft"
    chmod "$(stat -c %a "$2")" "$2.kubegraft"
  else
    chmod 0755 "$2.kubegraft"
  fi
  sync "$2.kubegraft" 2>/dev/null || sync
}
# SELinux gives a new file its folder's label, and a service gets its rights from its program's.
label() { if command -v restorecon >/dev/null 2>&1; then restorecon -F "$1"; fi; }
# replace NEW PLACE: done once more, it keeps the program that ran before.
replace() (
  lock_files
  real=$(readlink -f "$2")
  # A run before this one may have ended before the label.
  ! cmp -s "$1" "$real" || { label "$real"; return; }
  mkdir -p "$replaced"
  if [ -e "$real" ]; then
    cp -p "$real" "$replaced/.part"
    mv -f "$replaced/.part" "$replaced/${2##*/}"
  else
    rm -f "$replaced/${2##*/}"
  fi
  put "$1" "$real"
)
# restore PLACE
restore() { [ ! -e "$replaced/${1##*/}" ] || put "$replaced/${1##*/}" "$(readlink -f "$1")"; }
# unpack ARCHIVE: prints the folder that has its files.
unpack() {
  rm -rf "${1%.tar.gz}"
  mkdir "${1%.tar.gz}" && tar -C "${1%.tar.gz}" -xzf "$1" && echo "${1%.tar.gz}"/*
}

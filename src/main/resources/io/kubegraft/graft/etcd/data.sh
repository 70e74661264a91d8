# shellcheck shell=sh
# A member's data folder $d, and the mark $mark in it.
: "${d?}" "${mark?}"
# Prints `marked ID`, `empty` or `other`.
look() {
  if [ -e "$d/$mark" ]; then echo "marked $(cat "$d/$mark")"
  elif [ ! -e "$d" ]; then echo empty
  elif find "$d/" -mindepth 1 -maxdepth 1 ! -name lost+found ! -name '*.before-*' ! -name 'member?*' ! -name '.kubegraft-*' \
    | grep -q .; then echo other
  else echo empty
  fi
}
# mark_as ID
mark_as() {
  set -eu
  [ -d "$d" ] || install -d -m 700 "$d"
  f=$d/$mark
  printf '%s\n' "$1" > "$f"
  sync "$f" "$d" 2>/dev/null || sync
}
# The mark goes last, so that a kill in between leaves the folder marked. Without a mark nothing is touched.
clear_marked() {
  set -eu
  [ -e "$d/$mark" ] || exit 0
  # What was moved aside is not a learner's.
  set --
  [ "$mark" != .kubegraft-learner ] || set -- ! -name '*.before-*' ! -name 'member?*'
  find "$d/" -mindepth 1 -maxdepth 1 ! -name lost+found ! -name "$mark" "$@" -exec rm -rf {} +
  rm -f "$d/$mark"
}

# shellcheck shell=sh
# The kubelet and the programs beside it.
. ../../observe/host/runtime-kind.sh
. ../step/replace.sh
set -eu
kubelet=$(kubelet_program)
[ -x "$kubelet" ] || { echo 'kubelet.service names no existing binary' >&2; exit 1; }

# An update of a package would bring the old minor version back.
hold() {
  command -v apt-mark >/dev/null 2>&1 || return 0
  package=$(dpkg-query -S "$1" 2>/dev/null | sed -n 's/^\([^:, ]*\): .*/\1/p')
  [ -z "$package" ] || apt-mark showhold | grep -qxF "$package" || apt-mark hold "$package" >/dev/null
}

# new_programs FOLDER NAME…
new_programs() {
  from=$1
  shift
  [ -e "$from/kubelet" ] || { echo "there is no kubelet in $from" >&2; exit 1; }
  for program; do
    place=${kubelet%/*}/$program
    [ "$program" != kubelet ] || place=$kubelet
    # A node has no kubectl unless somebody put it there.
    if [ ! -e "$place" ] || [ ! -e "$from/$program" ]; then continue; fi
    hold "$place"
    replace "$from/$program" "$place"
  done
}

# $obsolete is a flag with its value, or only its name.
case ${obsolete?} in
  *=*) without_flag="s/$obsolete \{0,1\}//" ;;
  *) without_flag="s/${obsolete}[= ][^ \"']* \{0,1\}//" ;;
esac

# drop_flags FOLDER FILE…: the files are kept as they were, below the folder of the new release.
drop_flags() {
  before=$1/before
  shift
  for file; do
    grep -qs -e "$obsolete" "$file" || continue
    mkdir -p "$before${file%/*}"
    cp -p "$file" "$before$file"
    sed -i "$without_flag" "$(readlink -f "$file")"
  done
}

# old_settings FOLDER: also those that a run before this one has changed, unless they were edited since.
old_settings() {
  [ -d "$1/before" ] || return 0
  find "$1/before" -type f | while read -r kept; do
    file=${kept#"$1/before"}
    if sed "$without_flag" "$kept" | cmp -s - "$file"; then put "$kept" "$(readlink -f "$file")"; fi
  done
}

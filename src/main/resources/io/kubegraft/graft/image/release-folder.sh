# shellcheck shell=sh
# Makes the folder $folder of a release, and deletes those of other releases.
: "${folder?}"
for old in "${folder%/*}"/v*; do
  [ "$old" = "$folder" ] || [ ! -d "$old" ] || rm -rf "$old"
done
mkdir -p "$folder" || exit

# shellcheck shell=sh
. ./lock-files.sh

# save_original FILE SUFFIX: copies FILE to FILESUFFIX for a rollback, atomically. An existing copy is kept: it is
# from an interrupted run, and FILE has not been verified since.
save_original() (
  lock_files
  [ ! -e "$1$2" ] || return 0
  cp -pL "$1" "$1.kubegraft" && { sync "$1.kubegraft" 2>/dev/null || sync; } && mv -f "$1.kubegraft" "$1$2"
)

# shellcheck shell=sh
# put PATH OWNER MODE: writes what standard input has in base64.
. ../step/lock-files.sh
set -eu
# A dot before the name: a kubelet takes anything else in its manifests folder for a pod.
put() (
  lock_files
  mkdir -p "$(dirname "$1")"
  t=$(dirname "$1")/.kubegraft.$(basename "$1")
  (umask 077; base64 -d > "$t")
  chown "$2" "$t"; chmod "$3" "$t"
  mv -f "$t" "$1"
)

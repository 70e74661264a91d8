#!/usr/bin/env bash
# Makes DEST like start.sh, but every host gets only its identity.
set -euo pipefail
umask 022
LAB_DIR=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
for f in common network host-files; do
  # shellcheck source=/dev/null
  . "$LAB_DIR/lib/$f.sh"
done
dest=$1
install -d -m 0700 "$dest/ssh"
ssh-keygen -q -t ed25519 -N '' -C kubegraft-lab -f "$dest/ssh/id_ed25519"
for host in "${LAB_HOSTS[@]}"; do
  host_identity "$dest/$host/upper" "$host" "$dest/ssh"
  mkdir -p "$dest/$host/containerd"
done

#!/usr/bin/env bash
# Fills DEST/bin and DEST/version with conda-forge's build of Kubernetes. micromamba verifies each package against the
# SHA-256 in the channel's index.
# Usage: conda.sh GROUP DEST WORK
set -euo pipefail
LAB_DIR=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
# shellcheck source=../../lib/sources.sh
. "$LAB_DIR/lib/sources.sh"
group=$1 dest=$2 work=$3
version=$(cat "$LAB_DIR/programs/$group/conda-version")
stall_seconds=30

# A private package cache ensures that no partial download outlives WORK.
CONDA_PKGS_DIRS=$work/pkgs micromamba create --yes --root-prefix "$work/root" --prefix "$work/env" \
  --override-channels --channel conda-forge --no-deps kubernetes-{client,node,server}"==$version" >"$work/log" 2>&1 &
pid=$!

# micromamba itself accepts 30 bytes a second.
size=0 since=$SECONDS
while kill -0 "$pid" 2>/dev/null; do
  sleep 1
  now=$(du -sm "$work" 2>/dev/null | cut -f1) || true
  ((now >= size && now < size + 2)) || size=$now since=$SECONDS
  if [ $((SECONDS - since)) -ge "$stall_seconds" ]; then
    kill -KILL "$pid"
    wait "$pid" 2>/dev/null || true
    cat "$work/log"
    echo "conda-forge is unreachable or too slow: less than 2 MB in $stall_seconds s"
    exit "$EXIT_UNREACHABLE"
  fi
done
cat "$work/log"
if ! wait "$pid"; then
  if grep -qiE 'incorrect download|SHA256.* match' "$work/log"; then
    echo "a package of Kubernetes $version has a wrong checksum"
    exit 1
  fi
  echo "micromamba could not install Kubernetes $version: $(grep -m1 -iE 'error|critical' "$work/log")"
  exit "$EXIT_NOT_OFFERED"
fi

install -D -m 0755 -t "$dest/bin" "$work"/env/bin/kube{-apiserver,-controller-manager,-proxy,-scheduler,adm,ctl,let}
echo "v$version" >"$dest/version"

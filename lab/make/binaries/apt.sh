#!/usr/bin/env bash
# Fills DEST/bin and DEST/version from a package of this machine's distribution, without installing it. apt verifies it
# against the signed index.
# Usage: apt.sh GROUP DEST WORK
set -euo pipefail
LAB_DIR=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
# shellcheck source=../../lib/debian.sh
. "$LAB_DIR/lib/debian.sh"
# shellcheck source=../../lib/sources.sh
. "$LAB_DIR/lib/sources.sh"
group=$1 dest=$2 work=$3
case $group in
  runc-*) package=runc binaries='*bin/runc' ;;
  cni-plugins-*) package=containernetworking-plugins binaries='*/usr/lib/cni/*' ;;
esac

cd "$work"
download() { LC_ALL=C apt-get download -q -o Acquire::http::Timeout=10 -o Acquire::Retries=0 "$package" >log 2>&1; }
# The package index may be missing or out of date.
if ! download && ! { debian_update && download; }; then
  cat log
  grep -m1 '^E:' log
  if grep -q 'Hash Sum mismatch' log; then exit 1; fi
  exit "$EXIT_NOT_OFFERED"
fi
dpkg -x ./*.deb root
find root -type f -path "$binaries" -exec install -D -m 0755 -t "$dest/bin" {} +
[ -d "$dest/bin" ] || { echo "the package $package has no $binaries"; exit "$EXIT_NOT_OFFERED"; }
dpkg -f ./*.deb Version | sed -E 's/^([0-9]+:)?([0-9.]+).*/v\2/' >"$dest/version"

#!/usr/bin/env bash
# Makes DEST/root: the plain base (LOWER) with what all hosts of the site have, blank ones too: files/site/base is a
# flavour, and its layer becomes part of the base, so that other flavours can stand on it.
# Usage: site-base.sh LOWER DEST WORK
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
lower=$1 dest=$2 work=$3
mkdir "$work/flavour" "$work/merged"
"$here/flavour.sh" ../files/site/base "$lower" "$work/flavour" "$work"
# shellcheck disable=SC2016
unshare --mount --propagation private sh -c 'mount -t overlay kubegraft-lab-site -o "lowerdir=$1" "$2" && cp -a "$2" "$3"' - \
  "$work/flavour/layer:$lower" "$work/merged" "$dest/root"

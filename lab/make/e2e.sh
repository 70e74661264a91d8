#!/usr/bin/env bash
# Makes DEST/e2e.test and DEST/agnhost.tar: Kubernetes' own end-to-end tests, and the image that most of them run.
# Both are in the module that the era's programs are built from.
# Usage: e2e.sh DEST WORK
set -euo pipefail
LAB_DIR=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
dest=$1 work=$2
# shellcheck source=../lib/debian.sh
. "$LAB_DIR/lib/debian.sh"
# shellcheck source=../lib/image.sh
. "$LAB_DIR/lib/image.sh"

# On a copy of the era's go.mod, so that what was compiled for the era's programs is used again.
cp "$LAB_DIR/programs/kubernetes-$ERA"/go.* "$work/"
cd "$work"
export CGO_ENABLED=0 GOFLAGS='-mod=mod -trimpath -gcflags=all=-dwarf=false' GOGC=400 GOMEMLIMIT=2GiB
go build -ldflags '-s -w' -o "$work/agnhost" k8s.io/kubernetes/test/images/agnhost
go test -c -vet=off -ldflags '-s -w' -o "$dest/e2e.test" k8s.io/kubernetes/test/e2e

# The tools that the tests call in pods, with every package that they depend on.
debian_install binutils
debian_update
mkdir -p "$work/debs/partial" "$debian"
apt-get -q -y --download-only --no-install-recommends -o APT::Sandbox::User=root -o "Dir::Cache::archives=$work/debs" \
  -o Dir::State::status=/dev/null install busybox-static bash bind9-dnsutils curl libc-bin netcat-openbsd
for deb in "$work"/debs/*.deb; do dpkg -x "$deb" "$debian"; done

busybox_tools agnhost
# Not busybox's shell: it would run its own nc.
for tool in bash=sh bash=bash curl=curl dig=dig getent=getent nc.openbsd=nc; do
  file=$(find "$debian" -type f -path "*/bin/${tool%=*}" | head -n1)
  put agnhost "/bin/${tool#*=}" "$file"
  with_libraries agnhost "$file"
done
put agnhost /agnhost "$work/agnhost"
chmod 1777 "$work/rootfs/agnhost/tmp"
image agnhost localhost/e2e:1 '["/agnhost"]' Entrypoint

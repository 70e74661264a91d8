#!/usr/bin/env bash
# Builds user-mode Linux from Debian's source: DEST/layer has /boot/linux and its modules, as a layer of a host.
# Debian's own user-mode-linux package lacks the cpuset controller.
# TREE outlives an interruption, so the next build resumes there.
# Usage: linux.sh SERIES TREE DEST WORK
set -euo pipefail
LAB_DIR=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
# shellcheck source=../lib/debian.sh
. "$LAB_DIR/lib/debian.sh"
series=$1 tree=$2 dest=$3 work=$4
config=$LAB_DIR/files/own-kernel/config
# Older kernels can only trace their processes with ptrace, which is several times slower than seccomp.
suite=trixie-backports

# apt with package lists of its own: the machine's stay as they are.
backports() {
  "$1" -o "Dir::Etc::sourcelist=$work/sources.list" -o Dir::Etc::sourceparts=- -o "Dir::State::lists=$work/lists" \
    -o "Dir::Cache=$work" -o APT::Sandbox::User=root "${@:2}"
}

unpack_source() {
  mkdir -p "$work/lists/partial" "$work/source"
  debian_update
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $(debian_mirror) $suite main" >"$work/sources.list"
  backports apt-get update -q
  if ! (cd "$work" && backports apt-get download -q "linux-source-$series"); then
    echo "Debian's $suite has no linux-source-$series. Set KUBEGRAFT_LAB_LINUX to one of these:" \
      "$(backports apt-cache pkgnames linux-source- | sed 's/.*-//' | xargs)"
    exit 1
  fi
  dpkg-deb --fsys-tarfile "$work"/linux-source-*.deb | tar -xO "./usr/src/linux-source-$series.tar.xz" |
    tar -xJ -C "$work/source" --strip-components=1 --exclude='*/drivers/gpu/drm/*/*.[ch]'
  mv -T "$work/source" "$tree"
}

kbuild() { make -C "$tree" ARCH=um KBUILD_BUILD_USER=lab KBUILD_BUILD_HOST=lab "$@"; }

debian_install make gcc libc6-dev flex bison bc xz-utils kmod
[ -d "$tree" ] || unpack_source
kbuild KCONFIG_ALLCONFIG="$config" alldefconfig
if grep '^CONFIG_.*=[ym]$' "$config" | grep -vxFf "$tree/.config"; then
  echo "Linux $series did not accept the options above; see $config"
  exit 1
fi
kbuild -j "$(nproc)" linux modules
kbuild INSTALL_MOD_PATH="$dest/layer/usr" INSTALL_MOD_STRIP=1 modules_install
rm -f "$dest"/layer/usr/lib/modules/*/build
install -D "$tree/linux" "$dest/layer/boot/linux"

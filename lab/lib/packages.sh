# shellcheck shell=bash
# Debian packages of the lab's own programs, with the names and places that Kubernetes' and Docker's repositories use.

# packages_make DIR: makes them there.
packages_make() {
  local dir=$1 kubernetes=${ERA_KUBERNETES#v}-1.1 root=$1/root
  mkdir -p "$dir"
  package_of kubelet "$kubernetes" 'iptables, iproute2, mount, util-linux, kubernetes-cni' kubelet
  package_of kubeadm "$kubernetes" 'cri-tools' kubeadm
  package_of kubectl "$kubernetes" '' kubectl
  package_of cri-tools "$(program_version crictl)-1.1" '' crictl
  package_of containerd.io "$(program_version containerd)-1~debian" '' containerd containerd-shim-runc-v2 ctr runc
  install -d "$root/opt/cni/bin"
  find "$(dirname "$(program host-local)")" -type f -exec install -m 0755 -t "$root/opt/cni/bin/" {} +
  package_of kubernetes-cni "$(program_version host-local)-1.1" ''
}

program_version() { sed 's/^v//' "$(dirname "$(program "$1")")/../version"; }

# package_of NAME VERSION DEPENDS PROGRAM...: with what $root and files/kubeadm/packages/NAME have of it besides.
package_of() {
  local name=$1 version=$2 depends=$3 program
  shift 3
  install -d "$root/DEBIAN" "$root/usr"
  [ ! -d "$FILES/kubeadm/packages/$name" ] || cp -r "$FILES/kubeadm/packages/$name/." "$root/"
  for program; do install -D -m 0755 -t "$root/usr/bin/" "$(program "$program")"; done
  {
    printf 'Package: %s\nVersion: %s\nArchitecture: %s\n' "$name" "$version" "$(dpkg --print-architecture)"
    [ -z "$depends" ] || echo "Depends: $depends"
    printf 'Maintainer: kubegraft lab <lab@localhost>\nDescription: %s of the lab\n' "$name"
  } >"$root/DEBIAN/control"
  dpkg-deb --root-owner-group -Znone -b "$root" "$dir/$name.deb"
  rm -rf "$root"
}

# packages_repository DIR PACKAGE...: a folder that apt installs these from, with all that the hosts' base lacks for them.
packages_repository() {
  local dir=$1 deb
  shift
  mkdir -p "$dir/partial"
  debian_update
  apt-get -q -y --download-only --no-install-recommends -o APT::Sandbox::User=root -o "Dir::Cache::archives=$dir" \
    -o "Dir::State::status=$BASE_ROOT/var/lib/dpkg/status" install "$@"
  rm -rf "$dir/partial" "$dir/lock"
  (
    cd "$dir" || exit
    for deb in *.deb; do
      dpkg-deb -f "$deb" Package Version Architecture Maintainer Depends Pre-Depends Description
      printf 'Filename: ./%s\nSize: %s\nSHA256: %s\n\n' "$deb" "$(stat -c %s "$deb")" "$(sha256sum "$deb" | cut -d' ' -f1)"
    done >Packages
  )
}

# packages_source DIR UPPER: a host whose apt knows that folder, and nothing else.
packages_source() {
  install -d "$2/srv" "$2/etc/apt"
  cp -r "$1" "$2/srv/packages"
  echo 'deb [trusted=yes] file:/srv/packages ./' >"$2/etc/apt/sources.list"
}

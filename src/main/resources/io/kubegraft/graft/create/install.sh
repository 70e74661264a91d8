# shellcheck shell=sh
# Installs the binaries and archives "$@" from $folder. Each binary is replaced atomically, and only if it differs.
: "${folder?}"
set -eu
umask 022
unpacked=$folder/.unpacked-$1
trap 'rm -rf "$unpacked"' EXIT
trap 'exit 143' TERM HUP INT

# place FILE TARGET
place() {
  ! cmp -s "$1" "$2" || return 0
  mkdir -p "${2%/*}"
  new=${2%/*}/.kubegraft.${2##*/}
  # A copy, unlike a link, gets the SELinux label of its directory.
  install -m 0755 "$1" "$new"
  mv -f "$new" "$2"
}

for name; do
  case $name in
    *.tar.gz)
      target=/usr/local/bin
      case $name in cni-plugins-*) target=/opt/cni/bin ;; esac
      rm -rf "$unpacked"
      mkdir "$unpacked"
      tar -C "$unpacked" -xzf "$folder/$name"
      binaries=$(find "$unpacked" -maxdepth 2 -type f -perm -100 ! -name containerd-stress)
      [ -n "$binaries" ] || { echo "$name contains no binary" >&2; exit 1; }
      for file in $binaries; do place "$file" "$target/${file##*/}"; done
      ;;
    # Helm reads a chart where it is.
    *.tgz) ;;
    *) place "$folder/$name" "/usr/local/bin/${name%-v[0-9]*}" ;;
  esac
done
sync /usr/local/bin/* 2>/dev/null || sync
[ ! -d /opt/cni/bin ] || find /opt/cni/bin -type f -exec sync {} +

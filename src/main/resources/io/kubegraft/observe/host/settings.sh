# shellcheck shell=sh
# The files that a new containerd, kubelet or kubeadm would read here. Registries' passwords stay on the host.
. ./runtime-kind.sh
# tell KIND PATH: with the text on standard input.
tell() { echo "$1 $(printf %s "$2" | base64 | tr -d '\n') $(base64 | tr -d '\n')"; }

imports_of() {
  { sed 's/#.*//' "$1" | tr '\n\t' '  ' && echo; } | sed -n 's/^\(.* \)\{0,1\}imports *= *\[\([^]]*\)\].*/\2/p' |
    tr ',' '\n' | sed -n "s/^[^\"']*[\"']\([^\"']*\).*/\1/p"
}

# A text in three quotes, such as the JSON key of a service account, may have many lines.
without_passwords() {
  key="(password|auth|identitytoken)[\"']?[[:space:]]*=[[:space:]]*" three="('{3}|\"{3})"
  sed -E -e ':more' -e "/^[^#]*$key$three/I{" -e "/$three.*$three/!{" -e '$!{N;bmore' -e '}' -e '}' -e '}' \
    -e "s/($key)($three.*$three|\"([^\"\\\\]|\\\\.)+\"|'[^']+')/\\1\"CUT\"/gI" "$1"
}

# containerd_file PATH [IMPORTER…]: it, and what it imports.
containerd_file() (
  [ -f "$1" ] && [ $# -le 8 ] || exit 0
  file=$1
  shift
  for importer; do [ "$importer" != "$file" ] || exit 0; done
  without_passwords "$file" | tell containerd-file "$file"
  imports_of "$file" | while read -r pattern; do
    case $pattern in /*) ;; *) pattern=${file%/*}/$pattern ;; esac
    IFS=
    for imported in $pattern; do containerd_file "$imported" "$file" "$@"; done
  done
)

containerd_settings() {
  containerd_file "$(containerd_config)"
  # containerd forgets at each restart what was used; an image keeps its label.
  "$(ctr_program)" --timeout 5s deprecations list 2>/dev/null | sed -n 's|^io\.containerd\.deprecation/\([a-z0-9-]*\).*|deprecated \1|p'
  "$(ctr_program)" --timeout 5s -n k8s.io images ls -q 'labels."io.containerd.image/converted-docker-schema1"' 2>/dev/null |
    sed -n '/^sha256:/d; /@/d; s/^/schema-1 /p'
}

# kubelet_settings CONFIG FOLDER: the values of --config and --config-dir.
kubelet_settings() {
  # shellcheck disable=SC2094 # tell takes only its name
  [ ! -f "$1" ] || tell kubelet-file config.yaml <"$1"
  [ ! -d "$2" ] || find "$2/" -name '*.conf' ! -type d | while read -r file; do
    # shellcheck disable=SC2094
    tell kubelet-file "config.d/${file#"$2/"}" <"$file"
  done
}

kubeadm_settings() {
  [ ! -f /var/lib/kubelet/kubeadm-flags.env ] || tell kubeadm-flags env </var/lib/kubelet/kubeadm-flags.env
  [ ! -e /var/lib/kubelet/instance-config.yaml ] || echo instance-config
}

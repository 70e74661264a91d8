# shellcheck shell=sh
# containerd and the programs beside it. Containers outlive its restart.
. ../../observe/host/runtime-kind.sh
. ../step/replace.sh
set -eu
containerd=$(containerd_program)
[ -x "$containerd" ] || { echo 'containerd.service names no existing binary' >&2; exit 1; }
beside='containerd-shim-runc-v2 ctr'

sandbox_image() { sed -n 's/^ *sandbox\(_image\)\{0,1\} = ["'\'']\(.*\)["'\'']$/\2/p' | head -n 1; }

# try FOLDER: would that containerd start here, and could it start pods? Changes nothing that runs.
try() {
  config=$(containerd_config)
  set -- "$1/containerd"
  [ ! -e "$config" ] || set -- "$1" --config "$config"
  settings=$("$@" config dump)
  image=$(echo "$settings" | sandbox_image)
  [ -z "$image" ] || ctr -n k8s.io images ls -q | grep -qxF "$image" || crictl pull "$image" >/dev/null || {
    echo "it would start pods with the image $image, which is not here and can't be pulled" >&2
    exit 1
  }
}

# dump FOLDER CONFIG [PATH TEXT]…: what that containerd says to these files, which lie beside it meanwhile.
dump() {
  new=$1 config=$2 status=0
  shift 2
  rm -rf "$new/trial" && mkdir -m 700 "$new/trial" && cd "$new/trial" || exit
  while [ $# -gt 0 ]; do
    mkdir -p "$(dirname "./$1")"
    printf %s "$2" >"./$1"
    shift 2
  done
  ../containerd --config "$config" config dump 2>&1 || status=$?
  rm -rf "$new/trial"
  return $status
}

new_programs() {
  for program in $beside; do
    [ ! -e "${containerd%/*}/$program" ] || replace "$1/$program" "${containerd%/*}/$program"
  done
  replace "$1/containerd" "$containerd"
}

old_programs() {
  for program in $beside; do restore "${containerd%/*}/$program"; done
  restore "$containerd"
}

restart() {
  systemctl reset-failed containerd.service 2>/dev/null || :
  systemctl restart containerd.service
}

# Prints the version of the containerd that serves kubelets; nothing if none does.
serving() {
  ctr --timeout 5s plugins ls 2>/dev/null | grep -q '^io\.containerd\.grpc\.v1  *cri .* ok *$' || return 0
  ctr --timeout 5s version 2>/dev/null | sed -n '/^Server:/,$s/^ *Version: *v\{0,1\}\([0-9.]*\).*/v\1/p'
}

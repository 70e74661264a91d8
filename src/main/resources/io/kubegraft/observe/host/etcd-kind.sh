# shellcheck shell=sh
# How etcd runs here: as a service with its settings in /etc/etcd.env, or in the pod that kubeadm makes, with the same
# settings as flags. A recovery keeps that pod's manifest elsewhere while etcd must not run.
. ./env-file.sh
. ./processes.sh
. ./runtime-kind.sh
etcd_pod=/etc/kubernetes/manifests/etcd.yaml
etcd_kept=/etc/kubernetes/kubegraft-etcd.yaml
# The pod's programs while it doesn't run. Not in /run, from which many hosts execute nothing.
etcd_copied=/var/lib/kubegraft/etcd-programs
etcd_mounted=
etcd_is_pod() { [ ! -r /etc/etcd.env ] && { [ -r "$etcd_pod" ] || [ -r "$etcd_kept" ]; }; }
etcd_manifest() { if [ -r "$etcd_pod" ]; then cat "$etcd_pod"; else cat "$etcd_kept"; fi; }
# Prints NAME=VALUE lines. The values are not quoted.
etcd_settings() {
  etcd_is_pod || { env_file /etc/etcd.env; return; }
  etcd_manifest | sed -n 's/^ *- *["'\'']\{0,1\}--\([a-z-]*\)=\([^"'\'']*\)["'\'']\{0,1\} *$/\1 \2/p' |
    while read -r flag value; do printf 'ETCD_%s=%s\n' "$(echo "$flag" | tr 'a-z-' 'A-Z_')" "$value"; done
}
etcd_image() { etcd_manifest | sed -n 's/^[ -]*image: *["'\'']\{0,1\}\([^ "'\'']*\).*/\1/p' | head -n 1; }
etcd_is_copied() { [ "$(cat "$etcd_copied/image" 2>/dev/null)" = "$(etcd_image)" ] && [ -x "$etcd_copied/etcd" ]; }
# Its program; nothing where its pod doesn't run, and its image is neither copied nor mounted. The pod's tools are beside
# it, and can be used from here: they need no libraries.
etcd_program() {
  if ! etcd_is_pod; then
    systemctl show -p ExecStart etcd.service 2>/dev/null | sed -n 's/.*path=\([^ ;]*\).*/\1/p'
  elif etcd_is_copied; then
    echo "$etcd_copied/etcd"
  elif [ -n "$etcd_mounted" ]; then
    echo "$etcd_mounted/usr/local/bin/etcd"
  else
    for pid in $(pod_processes etcd | head -n 1); do echo "/proc/$pid/root/usr/local/bin/etcd"; done
  fi
}
# Sets $program, $etcdctl and $etcdutl to their full paths: those beside etcd, else the host's. $etcdutl may be empty.
etcd_tools() {
  program=$(etcd_program)
  # shellcheck disable=SC2034
  etcdctl=$(etcd_tool etcdctl || echo /usr/local/bin/etcdctl)
  # shellcheck disable=SC2034
  etcdutl=$(etcd_tool etcdutl || :)
}
etcd_tool() {
  for f in "${program:+${program%/*}/$1}" "/usr/local/bin/$1" "/opt/bin/$1" "$(command -v "$1" || :)"; do
    [ ! -x "$f" ] || { echo "$f"; return; }
  done
  return 1
}
# Exports its settings, and what etcdctl needs to ask it.
# shellcheck disable=SC2034
etcd_client() {
  export_etcd_variables "$(etcd_settings)"
  set -a
  : "${ETCDCTL_CACERT:=$ETCD_TRUSTED_CA_FILE}" "${ETCDCTL_CERT:=$ETCD_CERT_FILE}" "${ETCDCTL_KEY:=$ETCD_KEY_FILE}"
  ETCDCTL_API=3
  ETCDCTL_ENDPOINTS=${ETCD_ADVERTISE_CLIENT_URLS%%,*}
  set +a
}
# field JSON NAME: a number in what etcdctl has said.
field() { echo "$1" | sed -n "s/.*\"$2\":\(-\{0,1\}[0-9]*\).*/\1/p"; }
# Where its pod doesn't run, containerd shows the image that the manifest names, read-only, until etcd_unmount. Any
# other etcd among containerd's layers may be a workload's.
etcd_mount() {
  etcd_is_pod && [ -z "$(etcd_program)" ] || return 0
  etcd_mounted=$(mktemp -d /run/kubegraft-etcd-image.XXXXXX)
  # containerd has a digest in the place of a tag, and the registry that a short name leaves out.
  image=$(etcd_image | sed 's/:[^:/@]*@/@/')
  for image in "$image" "docker.io/$image" "docker.io/library/$image"; do
    if "$(ctr_program)" -n k8s.io --connect-timeout 3s images mount "$image" "$etcd_mounted" >/dev/null 2>&1; then return 0; fi
  done
  rmdir "$etcd_mounted"
  etcd_mounted=
}
etcd_unmount() {
  [ -n "$etcd_mounted" ] || return 0
  timeout -k 2 20 "$(ctr_program)" -n k8s.io images unmount --rm "$etcd_mounted" >/dev/null 2>&1 ||
    timeout -k 2 20 umount "$etcd_mounted" >/dev/null 2>&1 || :
  rmdir "$etcd_mounted" || :
  etcd_mounted=
}
# Copies the pod's programs, for those who need them after etcd_stop. Sets what etcd_tools sets.
etcd_copy() {
  if etcd_is_pod && ! etcd_is_copied; then
    etcd_mount
    from=$(etcd_program)
    if [ -z "$from" ]; then
      echo "etcd's pod is not running, and containerd does not have its image $(etcd_image): start containerd, and pull it" >&2
      return 1
    fi
    rm -rf "$etcd_copied"
    mkdir -p "$etcd_copied"
    copied=0
    for f in etcd etcdctl etcdutl; do [ ! -x "${from%/*}/$f" ] || cp "${from%/*}/$f" "$etcd_copied/" || copied=1; done
    etcd_unmount
    [ $copied = 0 ] || return 1
    sync "$etcd_copied"/* 2>/dev/null || :
    etcd_image >"$etcd_copied/image"
  fi
  etcd_tools
}
etcd_runs() {
  if etcd_is_pod; then
    [ -n "$(pod_processes etcd)" ]
  else
    case $(systemctl show -p ActiveState etcd.service 2>/dev/null) in *=inactive | *=failed) return 1 ;; esac
  fi
}
# It doesn't start again by itself, after a boot neither.
etcd_is_off() {
  ! etcd_runs || return 1
  if etcd_is_pod; then [ ! -e "$etcd_pod" ]; else ! systemctl is-enabled --quiet etcd.service; fi
}
etcd_stop() {
  etcd_is_pod || { systemctl stop etcd.service; return; }
  [ ! -e "$etcd_pod" ] || mv "$etcd_pod" "$etcd_kept"
  # A kubelet that has not yet seen the manifest go starts it again.
  for _ in 1 2 3; do
    end_pod etcd 200 || :
    etcd_runs || return 0
  done
  echo "etcd does not stop" >&2
  return 1
}
etcd_disable() { etcd_is_pod || systemctl disable etcd.service 2>/dev/null; }
etcd_start() {
  if etcd_is_pod; then
    [ -e "$etcd_pod" ] || mv "$etcd_kept" "$etcd_pod"
  else
    systemctl reset-failed etcd.service 2>/dev/null || :
    systemctl enable etcd.service 2>/dev/null
    systemctl start etcd.service
  fi
}

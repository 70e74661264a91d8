# shellcheck shell=sh
# How far `create` has come on this host, and what its kernel allows. Changes nothing, and prints no key.
: "${marker?}"
digest() { [ ! -s "$2" ] || echo "$1 $(sha256sum <"$2" | cut -d ' ' -f 1)"; }
if [ -s "$marker" ] && read -r stage identity <"$marker"; then
  printf 'stage %s\nidentity %s\n' "$stage" "$identity"
fi
digest cluster-ca /etc/kubernetes/ssl/ca.crt
digest etcd-ca /etc/ssl/etcd/ssl/ca.pem
sed -n 's/^ *image: .*kube-apiserver:/apiserver /p' /etc/kubernetes/manifests/kube-apiserver.yaml 2>/dev/null
! systemd-detect-virt --quiet --container 2>/dev/null || echo 'container yes'
# Bit 24 is CAP_SYS_RESOURCE.
capabilities=$(sed -n 's/^CapBnd:[[:space:]]*//p' /proc/1/status)
[ $((0x${capabilities:-1000000} >> 24 & 1)) = 0 ] || echo 'oom-score yes'

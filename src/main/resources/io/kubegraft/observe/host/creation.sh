# shellcheck shell=sh
# How far `create` has come on this host, and what its CPU, kernel and firewalld allow. Changes nothing, and prints no key.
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
sed -n '/^flags[[:space:]]*:/{s/^[^:]*: */cpu-flags /p;q;}' /proc/cpuinfo 2>/dev/null
# The sources whose packets firewalld forwards: those of zones that accept everything, or all if the default zone does.
if systemctl --quiet is-active firewalld.service 2>/dev/null; then
  default=$(firewall-cmd --get-default-zone)
  printf 'firewalld-trusts'
  firewall-cmd --list-all-zones | while read -r key values; do
    case $key in
      target:)
        target=$values
        [ "$target $zone" != "ACCEPT $default" ] || printf ' 0.0.0.0/0'
        ;;
      sources:) [ "$target" != ACCEPT ] || printf ' %s' "$values" ;;
      *:) ;;
      *) zone=$key ;;
    esac
  done
  echo
fi

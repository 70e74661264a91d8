# shellcheck shell=sh
# What this host does so that clients find the API at one address: haproxy, keepalived, kube-vip. No password is read.
words() { sed -e 's/[#!].*//' -e 's/[{}]/\n&\n/g' "$1"; }
# A program of the host that a package manager installed.
package_of() {
  path=$(command -v "$1") && path=$(readlink -f "$path") || return 0
  if command -v dpkg-query >/dev/null 2>&1; then
    dpkg-query -S "$path" 2>/dev/null | sed -n 's/: .*//; s/^/frontpackage /p'
  elif command -v rpm >/dev/null 2>&1; then
    rpm -qf --qf 'frontpackage %{NAME}\n' "$path" 2>/dev/null | grep '^frontpackage '
  fi
}
front() {
  for program in haproxy keepalived; do
    conf=/etc/keepalived/keepalived.conf
    if [ $program = haproxy ]; then
      conf=/etc/haproxy/haproxy.cfg
      [ ! -r /etc/kubekey/haproxy/haproxy.cfg ] || conf=/etc/kubekey/haproxy/haproxy.cfg
    fi
    [ -r "$conf" ] || continue
    if [ "$(systemctl is-active $program.service 2>/dev/null)" = active ]; then
      package_of $program
    elif [ ! -e /etc/kubernetes/manifests/$program.yaml ] && [ ! -e /etc/kubernetes/manifests/$program.yml ]; then
      continue
    fi
    echo "front $program"
    # A run was killed between a change and the reload.
    [ ! -r "$conf.kubegraft-loaded" ] || conf=$conf.kubegraft-loaded
    if [ $program = haproxy ]; then
      sed -n 's/^[[:space:]]*server[[:space:]]\{1,\}[^[:space:]]*[[:space:]]\{1,\}\([^[:space:]]*:[0-9]\{1,\}\).*/balances \1/p' "$conf"
      continue
    fi
    block=
    words "$conf" | while read -r word _; do
      case $word in
        '' | '{') ;;
        '}') block= ;;
        unicast_peer) block=vrrppeer ;;
        virtual_ipaddress) block=virtual ;;
        *) [ -z "$block" ] || echo "$block ${word%%/*}" ;;
      esac
    done
  done
  for f in /etc/kubernetes/manifests/kube-vip.yaml /etc/kubernetes/manifests/kube-vip.yml; do
    [ -r "$f" ] || continue
    echo 'front kube-vip'
    sed -n '/name: *"\{0,1\}\(vip_\)\{0,1\}address"\{0,1\} *$/{n;s/^ *value: */virtual /p;}' "$f" | tr -d "\"'"
  done
}
# Which virtual addresses are here now. On lo and kube-ipvs0 many hosts have one by design (BGP, direct routing).
held() {
  while read -r key value; do
    echo "$key $value"
    [ "$key" = virtual ] || continue
    if ip -o addr show to "$value" 2>/dev/null | grep -qv -e ': lo ' -e ': kube-ipvs0 '; then echo "held $value"; fi
  done
}
front | held

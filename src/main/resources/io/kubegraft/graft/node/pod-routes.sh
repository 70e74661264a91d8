# shellcheck shell=sh
# Deletes the routes that the pod network made to blocks of the pod subnets "$@". $nodes are the addresses of the nodes.
# A host that joins again may get one of these blocks, and an old route would send its pods' packets to another host.
: "${nodes?}"

# The site may have networks in the pod subnet, too. Network managers give their routes the first three protocols.
of_pod_network() {
  case "$1 " in
    *' proto static '* | *' proto dhcp '* | *' proto ra '*) return 1 ;;
    # Calico's and kube-router's.
    'blackhole '*' proto bird '* | 'blackhole '*' proto 80 '* | *' dev tunl0 '* | *' dev tun-'*) return 0 ;;
    *' via '*) gateway=${1#* via } ;;
    *) return 1 ;;
  esac
  case " $nodes " in *" ${gateway%% *} "*) ;; *) return 1 ;; esac
}

for subnet; do
  case $subnet in *:*) family=-6 ;; *) family=-4 ;; esac
  ip -o "$family" route show root "$subnet" 2>/dev/null | while read -r route; do
    of_pod_network "$route" || continue
    block=${route#blackhole }
    block=${block%% *}
    [ "${block#*/}" = "${subnet#*/}" ] || ip "$family" route del "$block" || exit 1
  done || exit 1
done

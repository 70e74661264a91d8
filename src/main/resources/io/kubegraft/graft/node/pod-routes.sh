# shellcheck shell=sh
# Deletes the routes that the pod network made to blocks of the pod subnets "$@". $nodes are the addresses of the nodes.
# A host that joins again may get one of these blocks, and an old route would send its pods' packets to another host.
: "${nodes?}"

# The site may have networks in the pod subnet, too. Network managers give their routes the first three protocols.
of_pod_network() {
  case "$1 " in
    *' proto static '* | *' proto dhcp '* | *' proto ra '*) return 1 ;;
    # Calico's Felix, Calico's BIRD (the site may have a BIRD, too), and kube-router.
    *' proto 80 '* | 'blackhole '*' proto bird '* | *' dev tunl0 proto bird '* | *' dev tun-'*' proto 17 '*) return 0 ;;
    *' via '*) gateway=${1#* via } ;;
    *) return 1 ;;
  esac
  case " $nodes " in *" ${gateway%% *} "*) ;; *) return 1 ;; esac
}

# The words of a route that tell it from others to the same block: without them the kernel deletes the first.
selectors() {
  # The kernel does not find a route by a next hop that is an object, or one of several.
  case "$*" in *' nhid '* | *nexthop*) keys=' proto metric ' ;; *) keys=' via dev proto metric ' ;; esac
  while [ $# -gt 1 ]; do
    case $keys in *" $1 "*) printf '%s %s ' "$1" "$2" ;; esac
    shift
  done
}

# Busybox's ip, which has no -V, does not show a route's protocol: a static route would look like one of the pod network.
routes() { ip -V >/dev/null 2>&1 && ip -o "$family" route show root "$subnet" 2>/dev/null; }

is_gone() { left=$(routes) && ! printf '%s\n' "$left" | grep -qF "$1"; }

for subnet; do
  case $subnet in *:*) family=-6 ;; *) family=-4 ;; esac
  if ! found=$(routes); then
    echo "the ip of iproute2 is missing or failed: pod routes in $subnet stay until a reboot"
    continue
  fi
  printf '%s\n' "$found" | while read -r route; do
    of_pod_network "$route" || continue
    block=${route#blackhole }
    block=${block%% *}
    [ "${block#*/}" != "${subnet#*/}" ] || continue
    # A route may go by itself meanwhile.
    # shellcheck disable=SC2046,SC2086 # They are words for ip.
    ip "$family" route del ${route%%"$block"*}"$block" $(selectors $route) || is_gone "$route" || exit 1
  done || exit 1
done

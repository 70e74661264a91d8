# shellcheck shell=sh disable=SC2154
# Given: address (of a pod). Prints "KIND PORT/PROTOCOL", "none" if no overlay does, or "unrouted".
tunnel() {
  awk '{kind = ""; port = ""
        for (i = 1; i <= NF; i++) {
          if ($i == "vxlan" || $i == "geneve" || $i == "ipip" || $i == "wireguard") kind = $i
          if ($i == "dstport") port = $(i + 1) "/"
        }}
       # Before 6.4 iproute2 shows no port of a tunnel in "external" mode.
       port == "" && kind == "geneve" {port = "(by default) 6081/"}
       port == "" && $2 ~ /^cilium_vxlan/ {port = "(by default) 8472/"}
       kind == "vxlan" {print "VXLAN " port "udp"; exit}
       kind == "geneve" {print "Geneve " port "udp"; exit}
       kind == "ipip" {print "IP-in-IP protocol 4"; exit}
       kind == "wireguard" {print "WireGuard udp"; exit}' | grep .
}
route=$(ip route get "$address" 2>/dev/null) || {
  echo unrouted
  exit
}
link=$(echo "$route" | sed -n 's/.* dev \([^ ]*\).*/\1/p' | head -n 1)
# Cilium and Open vSwitch route to a link of their own, and hand packets to a tunnel in "external" mode.
ip -d -o link show dev "$link" | tunnel || ip -d -o link show up | grep ' external ' | tunnel || {
  case $address in *:*) family=-6 ;; *) family=-4 ;; esac
  if ip "$family" route show match "$address" | grep -qv '^default'; then echo none; else echo unrouted; fi
}

# shellcheck shell=bash
# What a pod tries. Each function prints "KEY ok", or KEY and what happened.
#
# Nothing listens in the other pod: its kernel answers TCP with a reset and UDP with "port unreachable". That is a round trip.
resolver=$1
closed_port=9
# --timeout-factor
: "${factor:=1}"
# Else the kernel answers six packets of one sender, and then one a second.
for limit in /proc/sys/net/ipv4/icmp_ratelimit /proc/sys/net/ipv6/icmp/ratelimit; do { echo 0 >"$limit"; } 2>/dev/null; done

# A counter of this network namespace, for IPv4 and IPv6 together.
counter() {
  cat /proc/net/snmp /proc/net/snmp6 2>/dev/null | awk -v group="$1" -v name="$2" '
    $1 == group ":" && column {sum += $column}
    $1 == group ":" && !column {for (i = 2; i <= NF; i++) if ($i == name) column = i}
    $1 == group "6" name {sum += $2}
    END {print sum + 0}'
}

# The reason in an error of bash, or that there was no answer.
reason() {
  local last=${1##*: }
  echo "${last:-no answer}"
}

tcp() {
  local said
  # shellcheck disable=SC2016
  if said=$(timeout $((2 * factor)) bash -c 'exec 3<>"/dev/tcp/$1/$2"' tcp "$1" "$2" 2>&1); then echo ok; else reason "${said%Terminated}"; fi
}

connect() { echo "$1 $(tcp "$2" "$3")"; }

# $1 is a query in octal escapes, and $2 another key for its result. dd makes one datagram of it; busybox's only if ibs and obs differ.
dns() {
  local said=$'no nameserver in its resolv.conf' header=()
  for _ in ${resolver:+1 2}; do
    # shellcheck disable=SC2059
    said=$({ exec 3<>"/dev/udp/$resolver/53" && printf "$1" | dd ibs=1 obs=512 >&3 2>/dev/null &&
      timeout "$factor" dd bs=512 count=1 <&3 | od -An -tu1 -N8 | sed 's/^/header/'; } 2>&1)
    if [[ $said =~ header([ 0-9]+) ]]; then
      read -ra header <<<"${BASH_REMATCH[1]}"
      said="the answer has no address (rcode $((header[3] & 15)))"
      ((header[3] & 15 || header[7] == 0)) || said=ok
      break
    fi
    said=$(reason "$(grep -v 'records\|copied\|^Terminated' <<<"$said" | head -n 1)")
  done
  echo "resolver $resolver"
  echo "${2:-dns} $said"
}

# The largest packet that the pod sends to an address. Cilium puts it into the route, and leaves the link's larger.
mtu() {
  local family=-4 routes
  [[ $1 != *:* ]] || family=-6
  routes=$(ip "$family" route show match "$1")
  [[ $routes =~ mtu\ (lock\ )?([0-9]+) ]] && echo "${BASH_REMATCH[2]}" && return
  [[ $routes =~ dev\ ([^[:space:]]+) && $(ip link show dev "${BASH_REMATCH[1]}") =~ mtu\ ([0-9]+) ]] && echo "${BASH_REMATCH[1]}"
}

# Whether a packet of $2 bytes arrives at $1 in one piece, within $3 seconds.
arrives() {
  local headers=28 pieces said
  [[ $1 != *:* ]] || headers=48
  pieces=$(counter Ip FragOKs)
  said=$({ exec 3<>"/dev/udp/$1/$closed_port" && dd if=/dev/zero bs=$(($2 - headers)) count=1 >&3 2>/dev/null &&
    read -r -t "$3" -n 1 -u 3; } 2>&1)
  [[ $said == *refused* && $(counter Ip FragOKs) == "$pieces" ]]
}

# Whether it is the pod at $1 that refuses. A firewall that rejects is "refused" too, but sends ICMP. Other trials in this
# pod cause ICMP as well, so one refusal without it is looked for.
resets() {
  local before said
  for _ in 1 2 3 4; do
    before=$(counter Icmp InDestUnreachs)
    said=$(tcp "$1" "$closed_port")
    [[ $said == *refused* ]] || { echo "$said" && return; }
    [[ $(counter Icmp InDestUnreachs) != "$before" ]] || { echo ok && return; }
  done
  echo 'rejected by a firewall'
}

# Addresses of other pods. Silent ones are waited for side by side; counters are read for one after the other.
pods() {
  local address said size
  for address in "$@"; do connect "$address" "$address" "$closed_port" & done | sort | while read -r address said; do
    [[ $said != *refused* ]] || said=$(resets "$address")
    echo "pod/$address $said"
    [[ $said == ok ]] || continue
    size=$(mtu "$address")
    if arrives "$address" "$size" 0.5 || arrives "$address" "$size" 1; then said=ok; else said="$size bytes"; fi
    echo "full/$address $said"
  done
}

# The largest packet that arrives; 0 if not even a small one does.
largest() {
  local low=100 high middle
  high=$(mtu "$1")
  arrives "$1" "$low" 1 || low=0 high=0
  while ((high - low > 1)); do
    middle=$(((low + high) / 2))
    if arrives "$1" "$middle" 0.4; then low=$middle; else high=$middle; fi
  done
  echo "largest $low"
}

# One way only: $2 datagrams are sent here, and counted there.
send() { for ((i = 0; i < $2; i++)); do { printf x >"/dev/udp/$1/$closed_port"; } 2>/dev/null; done; sleep 0.3; }
received() { echo "received $(counter Udp NoPorts)"; }

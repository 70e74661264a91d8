# shellcheck shell=sh
# Whether this host hears on interface $1 the host that has the virtual address, by one of its own addresses $2
# (a,b,c): if not, it would take the address, too, and two hosts would have it. Exit 0: it does; 1: nothing came; 2: nobody
# can tell. A firewall of this host may still drop what has come. $3: the seconds between two messages.
set -u
command -v iptables >/dev/null 2>&1 || exit 2
# The process ID tells this rule from one that a killed run left, with packets already counted.
rule="PREROUTING -p 112 -s $2 -m comment --comment kubegraft-$$"
# The group that VRRP speaks to, as the network card knows it.
ip maddr add 01:00:5e:00:00:12 dev "$1" 2>/dev/null
# shellcheck disable=SC2086
iptables -w 5 -t mangle -I $rule 2>/dev/null || exit 2
# shellcheck disable=SC2086
trap 'iptables -w 5 -t mangle -D $rule; ip maddr del 01:00:5e:00:00:12 dev "$1" 2>/dev/null' EXIT
trap 'exit 143' TERM HUP INT
n=0
while [ $n -lt $((30 + 10 * $3)) ]; do
  heard=$(iptables -w 5 -t mangle -L PREROUTING -v -n -x | sed -n "/ kubegraft-$$ /"'s/^ *\([0-9]*\) .*/\1/p' | grep -v '^0$')
  [ -z "$heard" ] || exit 0
  n=$((n + 1))
  sleep 0.2
done
exit 1

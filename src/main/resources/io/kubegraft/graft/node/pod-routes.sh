# shellcheck shell=sh
# Deletes the routes that the pod network made to blocks of the pod subnets "$@". Its interfaces are gone by then.
# A host that joins again may get one of these blocks, and an old route would send its pods' packets to another host.
for subnet; do
  case $subnet in *:*) family=-6 ;; *) family=-4 ;; esac
  routes=$(ip -o "$family" route show root "$subnet" 2>/dev/null)
  # A network of the host itself lies in the subnet: routes of the site can't be told from those of the pod network.
  if echo "$routes" | grep -v ' via ' | grep -q ' proto kernel '; then
    echo "routes into $subnet stay, because the host has an address there: reboot it before it joins a cluster"
    continue
  fi
  # Network managers give their routes these protocols. A route to the whole subnet is the site's, too.
  echo "$routes" | grep -vE ' proto (static|dhcp|ra) ' | sed -E 's/^(blackhole|unreachable) //' | while read -r block _; do
    [ -z "$block" ] || [ "$block" = "$subnet" ] || ip "$family" route del "$block" || exit 1
  done || exit 1
done

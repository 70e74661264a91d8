# shellcheck shell=sh
# Prints the one of the addresses "$@" whose host has the address of $endpoint, going by this host's neighbor table.
: "${endpoint?}" "${port?}"
known() { ip neigh show to "$1" | sed -n '1s/.* lladdr \([^ ]*\).*/\1/p'; }
mac() {
  if [ -n "$(ip -o addr show to "$1")" ]; then
    echo own
    return
  fi
  # shellcheck disable=SC2016
  [ -n "$(known "$1")" ] || timeout 1 bash -c ': >"/dev/tcp/$1/$2"' connect "$1" "$port" 2>/dev/null
  known "$1"
}
address=$(timeout 2 getent ahosts "$endpoint" | sed -n '1s/ .*//p')
case $address in '' | 127.* | ::1) exit 0 ;; esac
# A name for one host's own address is no virtual IP.
for each; do [ "$each" != "$address" ] || exit 0; done
wanted=$(mac "$address")
[ -n "$wanted" ] || exit 0
for each; do
  [ "$(mac "$each")" != "$wanted" ] || echo "$each"
done

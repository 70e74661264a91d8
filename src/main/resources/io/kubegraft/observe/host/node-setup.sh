# shellcheck shell=sh disable=SC2154 # reads.sh comes before.
# What was set up for this node alone. Prints one fact a line.
told=$(told)

# The kubelet takes a flag before its configuration, and a drop-in before the configuration's own file.
id=$(echo "$told" | sed -n "s/.*--provider-id[= ][\\\\\"']*\([^ \"'\\]*\).*/\1/p" | tail -n 1)
if [ -z "$id" ]; then
  dropins=$(flag config-dir)
  id=$(cat "$(kubelet_config)" "${dropins:-/nonexistent}"/*.conf 2>/dev/null |
    sed -n -e '/^[[:space:]]*#/d' -e "s/.*providerID[\"']* *: *[\"']*\([^ \"',}]*\).*/\1/p" | tail -n 1)
fi
echo "providerid $id"

# systemd joins a line that ends with a backslash to the next one.
echo "$unit_of_kubelet" | sed '/^[[:space:]]*[#;]/d' | sed -e :a -e '/\\$/{' -e N -e 's/\\\n/ /' -e ba -e '}' |
  sed -n -e 's/^[[:space:]]*\(IPAddressAllow\)[[:space:]]*=/access \1=/p' \
    -e 's/^[[:space:]]*\(IPAddressDeny\)[[:space:]]*=/access \1=/p'

for f in /etc/cni/net.d/*.conf /etc/cni/net.d/*.conflist /etc/cni/net.d/*.json; do
  [ ! -f "$f" ] || echo "cni $(base64 <"$f" | tr -d '\n') ${f##*/}"
done

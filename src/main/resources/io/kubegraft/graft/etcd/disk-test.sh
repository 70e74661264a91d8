# shellcheck shell=sh
# Times $writes synchronous writes on the disk of the folder $d. Prints the exit status, milliseconds and free kilobytes.
: "${d?}" "${writes?}"
while [ ! -d "$d" ]; do d=$(dirname "$d"); done
f=$d/.kubegraft-latency
trap 'rm -f "$f"' EXIT
a=$(date +%s%N)
timeout 20 dd if=/dev/zero of="$f" bs=2300 count="$writes" oflag=dsync 2>/dev/null
code=$?
b=$(date +%s%N)
rm -f "$f"
free=$(df -Pk "$d" | tail -n 1 | { read -r _ _ _ free _ && echo "$free"; })
echo "$code $(((b - a) / 1000000)) $free"

# shellcheck shell=bash
# How long the first build still takes. Each part has its usual seconds; what the parts so far have taken here tells how
# much quicker or slower this machine is.

LEFT=() LEFT_DONE_USUAL=0 LEFT_DONE_MS=0

# left_usual NAME: seconds on an idle machine of two cores.
left_usual() {
  case $1 in
    kubernetes-*) echo 300 ;;
    # The first that is built: it compiles Go's own library, too.
    coredns-*) echo 80 ;;
    containerd-*) echo 35 ;;
    etcd-* | crictl-*) echo 30 ;;
    cni-plugins-* | runc-*) echo 12 ;;
    site-programs-*) echo 200 ;;
    start-*) echo 60 ;;
    blank-*) echo 5 ;;
    *) echo 40 ;;
  esac
}

# left_of NAME...: the parts that will be made, of which those in the cache are none.
left_of() {
  local name
  LEFT=() LEFT_DONE_USUAL=0 LEFT_DONE_MS=0
  for name; do [ -d "$CACHE/$name" ] || LEFT+=("$name"); done
}

# Where a part begins: ` (about 9 min left)`, or nothing when it is not one of several.
left_in_words() {
  local name usual=0 seconds
  [ ${#LEFT[@]} -gt 0 ] || return 0
  for name in "${LEFT[@]}"; do usual=$((usual + $(left_usual "$name"))); done
  seconds=$usual
  [ "$LEFT_DONE_USUAL" = 0 ] || seconds=$((usual * LEFT_DONE_MS / LEFT_DONE_USUAL / 1000))
  if [ "$seconds" -lt 60 ]; then echo ' (less than a minute left)'; else echo " (about $(((seconds + 30) / 60)) min left)"; fi
}

# left_less NAME MS: it is made, and took so long.
left_less() {
  local name rest=()
  for name in "${LEFT[@]}"; do
    if [ "$name" = "$1" ]; then
      LEFT_DONE_USUAL=$((LEFT_DONE_USUAL + $(left_usual "$name")))
      LEFT_DONE_MS=$((LEFT_DONE_MS + $2))
    else
      rest+=("$name")
    fi
  done
  LEFT=("${rest[@]}")
}

# shellcheck shell=sh
# Waits up to $seconds until the processes "$@" of the static pod $component have closed the port, then ends them.
: "${component?}" "${seconds?}"
. ./pod-ports.sh
end=$(($(date +%s) + seconds))
for p; do
  # A table of the kernel that changes while it is read may lack a line: three looks.
  closed=0
  while is_program "$p" "$component" && [ $closed -lt 3 ]; do
    closed=$((closed + 1))
    if listens "$p"; then
      closed=0
      [ "$(date +%s)" -lt $end ] || { echo listens; exit 0; }
    fi
    sleep 0.1
  done
  n=0
  while is_program "$p" "$component" && [ $n -lt 6 ]; do n=$((n + 1)); sleep 0.2; done
  if is_program "$p" "$component" && in_static_pod "$p" "$component" && ! listens "$p"; then kill -KILL "$p" 2>/dev/null; fi
done
echo gone

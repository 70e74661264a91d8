# shellcheck shell=sh
# Prints `NAME PID SECONDS` for each component, named as an argument, that runs as a service or a static pod.
. ./processes.sh

for name; do
  pid=$(main_processes "$name" | head -n 1)
  [ -n "$pid" ] || continue
  # Both count from the boot, so a change of the clock has no effect.
  ticks=$(sed 's/.*) //' "/proc/$pid/stat" 2>/dev/null | cut -d ' ' -f 20)
  read -r uptime _ </proc/uptime
  [ -z "$ticks" ] || echo "$name $pid $(((${uptime%.*}${uptime#*.} - ticks) / 100))"
done

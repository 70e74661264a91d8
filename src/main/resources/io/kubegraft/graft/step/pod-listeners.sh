# shellcheck shell=sh
# A line for each process of the static pod $component: PID, open or closed, its control groups, its flags between tabs.
: "${component?}"
. ./pod-ports.sh
look() {
  for p in $(pod_processes "$component"); do
    door=closed
    listens "$p" && door=open
    printf '%s\n' "$p $door $(pod "$p") $(tr '\0' '\n' <"/proc/$p/cmdline" 2>/dev/null | grep -e '^--' | tr '\n' '\t')"
  done
}
# A table of the kernel that changes while it is read may lack a line: three looks.
for n in 1 2 3; do
  seen=$(look)
  case $seen in *" open "*) break ;; esac
  sleep 0.05
done
[ -z "$seen" ] || printf '%s\n' "$seen"

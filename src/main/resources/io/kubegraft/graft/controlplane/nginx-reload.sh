# shellcheck shell=sh
# Has the nginx of the static pod nginx-proxy load its file again, and waits for its new workers. Where none runs there is
# nothing to tell: whoever starts reads the file as it is.
. ../../observe/host/processes.sh
workers() {
  for p in $(children "$1"); do
    case $(tr '\0' ' ' 2>/dev/null <"/proc/$p/cmdline") in
      *"shutting down"*) ;;
      "nginx: worker process"*) echo "$p" ;;
    esac
  done
}
for m in $(main_processes nginx-proxy nginx); do
  old=" $(workers "$m" | tr '\n' ' ')"
  kill -HUP "$m" || exit 1
  n=0
  while [ $n -lt $((150 * ${timeout_factor:?})) ]; do
    new=$(workers "$m")
    left=0
    for w in $new; do case $old in *" $w "*) left=1 ;; esac; done
    [ -n "$new" ] && [ $left = 0 ] && continue 2
    n=$((n + 1))
    sleep 0.1
  done
  echo "nginx (process $m) did not load the new /etc/nginx/nginx.conf; see its log" >&2
  exit 1
done
exit 0

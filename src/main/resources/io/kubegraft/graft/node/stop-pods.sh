# shellcheck shell=sh
# Stops the containers of all pods from the API, except those whose UIDs are the arguments. Each gets its pod's grace
# period, up to $longest seconds. The kubelet would start them again, so it is stopped first, and $mark says so.
# Prints how many there were.
: "${mark?}" "${longest?}"
. ../../observe/host/host-pods.sh
set -e
kept=" $* "

containers() {
  for uid in $(host_pods | cut -d ' ' -f 1); do
    case $kept in *" $uid "*) ;; *) crictl ps -q --label "io.kubernetes.pod.uid=$uid" || return ;; esac
  done
}

found=$(containers)
if [ -n "$found" ]; then
  mkdir -p "${mark%/*}"
  : >"$mark"
  systemctl stop kubelet.service
  found=$(containers)
fi
count=0
for id in $found; do
  grace=$(crictl inspect "$id" | sed -n 's/^ *"io.kubernetes.pod.terminationGracePeriod": *"\([0-9]*\)".*/\1/p' | head -n 1)
  [ "${grace:=30}" -le "$longest" ] || grace=$longest
  crictl stop --timeout "$grace" "$id" >/dev/null &
  count=$((count + 1))
done
wait
found=$(containers)
[ -z "$found" ] || { echo "these containers still run: $found" >&2 && exit 1; }
echo "$count"

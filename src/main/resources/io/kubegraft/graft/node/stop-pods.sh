# shellcheck shell=sh
# Stops the containers of all pods from the API, except those whose UIDs are the arguments. Each gets its pod's grace
# period, up to $longest seconds. The kubelet would start them again, so it is stopped first, and $mark says so.
# Prints how many there were.
: "${mark?}" "${longest?}"
. ../../observe/host/host-pods.sh
. ./stop-containers.sh
set -e
kept=" $* "

containers() {
  for uid in $(host_pods | cut -d ' ' -f 1); do
    case $kept in *" $uid "*) ;; *) containers_of "$uid" || return ;; esac
  done
}

found=$(containers)
if [ -n "$found" ]; then
  mkdir -p "${mark%/*}"
  : >"$mark"
  systemctl stop kubelet.service
  found=$(containers)
fi
# shellcheck disable=SC2086
set -- $found
stop_containers "$@"
found=$(containers)
[ -z "$found" ] || { echo "these containers still run: $found" >&2 && exit 1; }
echo "$#"

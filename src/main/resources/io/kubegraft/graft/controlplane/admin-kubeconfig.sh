# shellcheck shell=sh
# Prints a kubeconfig for $user in $group that is valid for $seconds. $config is kubeadm's configuration.
: "${config?}" "${user?}" "${group?}" "${seconds?}"
. ../../observe/host/runtime-kind.sh
set -eu
umask 077
file=$(mktemp /run/kubegraft-kubeconfig.XXXXXX)
trap 'rm -f "$file"' EXIT
trap 'exit 143' TERM HUP INT
printf '%s\n' "$config" >"$file"
"$(kubeadm_program)" kubeconfig user --config "$file" --client-name="$user" --org="$group" --validity-period="${seconds}s"

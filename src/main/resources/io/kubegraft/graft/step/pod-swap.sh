# shellcheck shell=sh
# Gives the static pod $component the manifest $next. systemd runs this, so that it comes to its end without kubegraft.
#
# The static pod $client asks no other server, and would let its own clients wait: it is ended first. The kubelet is
# stopped meanwhile, or it would start that pod again at once. Both manifests are in their folder at all times.
: "${component?}" "${next?}" "${client?}"
. ../../observe/host/processes.sh
trap 'systemctl start kubelet.service' EXIT
systemctl stop kubelet.service || exit
end_pod "$client" 20
end_pod "$component" 150
mv -f "$next" "/etc/kubernetes/manifests/$component.yaml"

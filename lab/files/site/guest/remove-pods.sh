# shellcheck shell=bash
# Before a host is brought to rest: pods with a network of their own can go only while the API answers.
set -euo pipefail
systemctl stop kubelet.service
for pod in $(crictl pods --quiet); do
  network=$(crictl inspectp -o go-template --template '{{.status.linux.namespaces.options.network}}' "$pod")
  [ "$network" = NODE ] || crictl --timeout 30s rmp --force "$pod"
done

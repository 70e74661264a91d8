# shellcheck shell=sh
# flag NAME: its value in the API server's manifest.
set -eu
manifest=/etc/kubernetes/manifests/kube-apiserver.yaml
flag() { sed -n "s/^ *- *[\"']\{0,1\}--$1=//p" "$manifest" | head -n 1 | tr -d "\"'"; }

# shellcheck shell=sh
# Changes objects of a new cluster, from its first control plane.
set -eu
export KUBECONFIG=/etc/kubernetes/admin.conf

# kubeadm gives kube-proxy the control plane endpoint, which is therefore replaced for this phase.
kube_proxy() {
  sed "s|^controlPlaneEndpoint: .*|controlPlaneEndpoint: ${endpoint:?}|" "${config:?}" |
    kubeadm init phase addon kube-proxy --config /dev/stdin
}

# Reads the manifest from standard input. As in Kubespray, objects without a namespace go to kube-system.
manifest() {
  umask 077
  directory=$(mktemp -d /run/kubegraft-manifest.XXXXXX)
  trap 'rm -rf "$directory"' EXIT
  trap 'exit 143' TERM HUP INT
  cat >"$directory/manifest.yaml"
  sed 's/^- context:$/&\n    namespace: kube-system/' "$KUBECONFIG" >"$directory/kubeconfig"
  set -- kubectl --kubeconfig "$directory/kubeconfig" apply --server-side --force-conflicts --field-manager kubegraft -f "$directory/manifest.yaml"
  # A custom resource is rejected until its definition, in the same manifest, is established.
  "$@" >/dev/null 2>&1 && return
  kubectl wait --for condition=established crd --all >/dev/null 2>&1 || :
  "$@" >/dev/null
}

# Reads the values from standard input.
chart() {
  : "${release?}" "${namespace?}" "${archive?}"
  # Helm refuses to touch a release that a killed run left pending. It adopts that run's objects.
  kubectl -n "$namespace" delete secret -l "owner=helm,name=$release,status in (pending-install,pending-upgrade)" </dev/null
  helm upgrade --install "$release" "$archive" --namespace "$namespace" --create-namespace --values -
}

# forget NODE…: their pods would stay for another minute, and an API server among them would count as down.
forget() {
  for node; do
    kubectl delete pods --all-namespaces --field-selector "spec.nodeName=$node" --force --wait=false
    kubectl delete node "$node" --ignore-not-found --wait=false
  done
}

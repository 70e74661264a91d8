# shellcheck shell=sh
# Pulls $image for $platform.
: "${image?}" "${platform?}"
if command -v crictl >/dev/null 2>&1; then exec crictl pull "$image"; fi
set -- --platform "$platform"
[ ! -d /etc/containerd/certs.d ] || set -- "$@" --hosts-dir /etc/containerd/certs.d
# crictl has containerd pull, with the proxy of its unit; ctr pulls by itself.
with_login ctr -n k8s.io images pull "$@" "$image"

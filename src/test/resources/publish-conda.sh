# shellcheck shell=bash disable=SC2154
# A conda channel with stand-ins for the packages of Kubernetes 1.34. Runs in the directory that a server shows; $lab is
# the lab's directory.
set -e
version=$(cat "$lab/programs/kubernetes-1.34/conda-version")
mkdir -p conda-forge/{noarch,linux-64,linux-aarch64}
for platform in conda-forge/linux-*; do echo '{"packages": {}}' >"$platform/repodata.json"; done

# package NAME BINARY...: prints its entry for the index.
package() {
  local work file=$1-$version-0.tar.bz2 fields
  fields="\"name\": \"$1\", \"version\": \"$version\", \"build\": \"0\", \"build_number\": 0, \"depends\": [], \"subdir\": \"noarch\""
  work=$(mktemp -d)
  mkdir "$work"/{bin,info}
  for binary in "${@:2}"; do echo "bin/$binary" | tee -a "$work/info/files" >"$work/bin/$binary"; done
  echo "{$fields}" >"$work/info/index.json"
  tar -C "$work" -cjf "$file" bin info
  rm -r "$work"
  echo "\"$file\": {$fields, \"size\": $(stat -c %s "$file"), \"sha256\": \"$(sha256sum <"$file" | cut -c1-64)\"}"
}

cd conda-forge/noarch
cat >repodata.json <<END
{"packages": {
$(package kubernetes-client kubectl),
$(package kubernetes-node kubeadm kubelet kube-proxy),
$(package kubernetes-server kube-apiserver kube-controller-manager kube-scheduler)
}}
END

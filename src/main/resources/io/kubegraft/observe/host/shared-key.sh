# shellcheck shell=sh
# Where a control plane has the keys that all of them share. One fact a line; of a key it prints no more than a digest.
. ./credential.sh
encryption_key() {
  echo "path $(pod_flag kube-apiserver encryption-provider-config)"
  if grep -v '^ *#' /etc/kubernetes/manifests/kube-apiserver.yaml | grep -o '/[a-z]*#http' | grep -qv /events#; then
    echo "obstacle by --etcd-servers-overrides its API server keeps more than events in another etcd, which can't be checked"
  fi
}

# has_public FILE KEY_FILE
has_public() { [ -f "$2" ] && tr -d '\r\n' <"$1" | grep -qF -e "KEY-----$(public_of <"$2")-----END"; }

# service_account_key FROM TO KEPT: how the names of a rotation's copies end.
service_account_key() {
  key=$(pod_flag kube-apiserver service-account-signing-key-file) public=$(pod_flag kube-apiserver service-account-key-file)
  echo "path $key"
  echo "public $public"
  if [ ! -f "$key" ] || [ ! -f "$public" ]; then
    echo "obstacle its API server has no files for the key that signs tokens, and for its public half"
  elif [ "$(grep -v '^ *#' /etc/kubernetes/manifests/kube-apiserver.yaml | grep -o -e --service-account-key-file | wc -l)" -ne 1 ]; then
    echo "obstacle its API server has --service-account-key-file more than once"
  elif [ "$(readlink -f "$(pod_flag kube-controller-manager service-account-private-key-file)")" != "$(readlink -f "$key")" ]; then
    echo "obstacle its controller manager signs tokens with another file than $key"
  elif ! has_public "$public" "$key"; then
    echo "obstacle $public does not have the PUBLIC KEY of $key, or there is no openssl"
  else
    [ ! -e "$key$2" ] || echo "keys yes"
    ! has_public "$public" "$key$2" || echo "trust yes"
    ! has_public "$public$3" "$key" 2>/dev/null || echo "use yes"
    [ ! -e "$key$1" ] || key=$key$1
    echo "digest $(public_of <"$key" | sha256sum)"
  fi
}

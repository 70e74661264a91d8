# shellcheck shell=sh
# Generates the keys, certificates and kubeconfigs of the first control plane. A complete CA or key is never replaced.
# The kubeconfigs name $server, because a load balancer may not work before the cluster does.
: "${config?}" "${server?}" "${encryption?}"
. ../step/lock-files.sh
set -eu
lock_files
umask 022
cd /etc/kubernetes
mkdir -p ssl manifests
[ -L pki ] || { [ ! -d pki ] || rmdir pki; ln -s /etc/kubernetes/ssl pki; }

# kubeadm writes the key of a pair first. Nothing has used a key whose other half is missing.
for public in ca.crt front-proxy-ca.crt sa.pub; do
  [ -s "ssl/$public" ] || rm -f "ssl/$public" "ssl/${public%.*}.key"
done
# The inventory may have gained names since an interrupted run.
rm -f ssl/apiserver.* ssl/apiserver-kubelet-client.* ssl/front-proxy-client.*
kubeadm init phase certs all --config "$config"

if [ -n "$encryption" ] && [ ! -s ssl/secrets_encryption.yaml ]; then
  # Kubespray reads the key as text, so its 32 bytes must be printable.
  key=$(head -c 24 /dev/urandom | base64 | tr -d '\n' | base64)
  (umask 077 && printf '%s %s\n  - identity: {}\n' "$encryption" "$key" >ssl/.encryption)
  mv ssl/.encryption ssl/secrets_encryption.yaml
fi

rm -rf .kubeconfigs
kubeadm init phase kubeconfig all --config "$config" --kubeconfig-dir "$PWD/.kubeconfigs"
sed -i "s|server: .*|server: https://$server|" .kubeconfigs/*.conf
mv -f .kubeconfigs/*.conf .
rmdir .kubeconfigs
sync ssl/* ./*.conf ssl .

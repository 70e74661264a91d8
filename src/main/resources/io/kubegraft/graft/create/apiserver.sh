# shellcheck shell=sh
# Writes the API server's manifest from the kubeadm configuration in $text. This phase stores no configuration.
: "${text?}"
. ../step/lock-files.sh
lock_files
printf '%s' "$text" | kubeadm init phase control-plane apiserver --config /dev/stdin

# shellcheck shell=sh
# `kubeadm join` of a worker by the file $config, for $seconds at most. After a failure a log follows, below $heading.
: "${config?}" "${ignored?}" "${heading?}" "${seconds?}"
. ../../observe/host/runtime-kind.sh
. ../step/log-filter.sh
systemctl stop kubelet.service 2>/dev/null
rm -f /etc/kubernetes/kubelet.conf /etc/kubernetes/bootstrap-kubelet.conf \
  /var/lib/kubelet/pki/kubelet-client-*
ca=$(sed -n 's/^caCertPath: *//p' "$config")
rm -f "${ca:-/etc/kubernetes/pki/ca.crt}"
systemctl enable kubelet.service 2>/dev/null
began=$(date +%s)
timeout "$seconds" "$(kubeadm_program)" join --config "$config" --ignore-preflight-errors="$ignored" 2>&1
code=$?
if [ $code -ne 0 ]; then
  echo "$heading"
  journalctl -u kubelet --since "@$began" --no-pager -o cat 2>&1 | without_traces | tail -n 12
fi
exit $code

# shellcheck shell=sh
# `kubeadm upgrade "$@"` with the program $kubeadm in $folder, for $seconds at most, and without the phases $skipped.
: "${folder?}" "${kubeadm?}" "${seconds?}" "${certificates?}" "${skipped?}"
cd "$folder" || exit
# kubeadm renews these only with an etcd that it upgrades itself. etcd reads them anew by itself.
for name in $certificates; do ./"$kubeadm" certs renew "$name" 2>&1 || exit; done
# Kubespray gives root a copy, whose certificate would end a year after the last but one upgrade.
copied=
! cmp -s /etc/kubernetes/admin.conf /root/.kube/config || copied=yes
# In our own process group: it shall not outlive the connection.
case $(timeout --help 2>&1) in *--foreground*) stays=--foreground ;; *) stays= ;; esac
timeout $stays "$seconds" ./"$kubeadm" upgrade "$@" --etcd-upgrade=false "--skip-phases=preflight,addon/coredns,addon/kube-proxy${skipped:+,$skipped}" 2>&1
code=$?
if [ $code = 0 ] && [ -n "$copied" ]; then
  cat /etc/kubernetes/admin.conf >/root/.kube/config
fi
exit $code

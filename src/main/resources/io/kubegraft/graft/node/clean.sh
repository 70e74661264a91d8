# shellcheck shell=sh disable=SC2154
# Removes the network rules and files that Kubernetes left on a host whose pods are gone and whose volumes are unmounted.
# Nothing is deleted below a mount.
. ./mounts.sh
if [ -n "$(all_mounts)" ]; then
  echo "volumes are still mounted:" >&2; all_mounts >&2; exit 1
fi
# The local proxy's, if it is one: a control plane has none, and another cluster has others.
if grep -q 'upstream kube_apiserver' /etc/nginx/nginx.conf 2>/dev/null; then
  rm -f /etc/nginx/nginx.conf /etc/nginx/nginx.conf.*~ /etc/nginx/nginx.conf.kubegraft*
  rmdir /etc/nginx 2>/dev/null
fi
rm -f /etc/systemd/system/kubelet.service
rm -rf /etc/systemd/system/kubelet.service.d
# Its labels, where its programs are those of packages.
rm -f /etc/default/kubelet /etc/sysconfig/kubelet
systemctl daemon-reload
# Only rules and chains that name Kubernetes' or its network's own.
own='KUBE-|CNI-|cali[-:]|FLANNEL-|CILIUM_|NodeLocal DNS Cache'
for tables in iptables ip6tables; do
  if command -v "$tables-save" >/dev/null && "$tables-save" 2>/dev/null | grep -qE "$own"; then
    "$tables-save" | grep -vE "$own" | "$tables-restore" || exit 1
  fi
done
if command -v nft >/dev/null; then
  for table in kube-proxy calico flannel-ipv4 flannel-ipv6; do
    for family in ip ip6; do nft delete table "$family" "$table" 2>/dev/null; done
  done
fi
# After the rules: the kernel keeps a set while a rule refers to it.
if command -v ipset >/dev/null; then
  ipset list -n 2>/dev/null | grep -E '^(KUBE-|cali[46])' | while read -r name; do ipset destroy "$name" 2>/dev/null; done
fi
# Virtual servers of the kernel go on without kube-proxy; those of NodePorts are on the host's
# own addresses.
if { [ -e /sys/class/net/kube-ipvs0 ] || [ -e /sys/class/net/kube-dummy-if ]; } &&
  grep -qE '^(TCP|UDP|SCTP|FWM) ' /proc/net/ip_vs 2>/dev/null; then
  if command -v ipvsadm >/dev/null; then
    ipvsadm -C || exit 1
  else
    echo "ipvsadm is not installed: IPVS services of the cluster stay until a reboot"
  fi
fi
for link in cni0 flannel.1 flannel-v6.1 vxlan.calico vxlan-v6.calico kube-ipvs0 nodelocaldns \
  cilium_host cilium_net cilium_vxlan kube-bridge kube-dummy-if; do
  ip link delete "$link" 2>/dev/null
done
# Flannel's plugin would give pods addresses from this old range when the host joins again.
rm -f /run/flannel/subnet.env
# Calico's plugin waits for this file, which shows that calico-node has registered the host, and reads the node's name there.
rm -f /var/lib/calico/nodename /var/lib/calico/mtu
. ./pod-routes.sh
# That folder may hold other things, too.
if [ "$root" != "$kubelet" ]; then
  for f in pods plugins plugins_registry pod-resources device-plugins checkpoints pki \
    cpu_manager_state memory_manager_state actuated_pods_state allocated_pods_state; do
    rm -rf "${root:?}/$f" || exit 1
  done
  rmdir "$root" 2>/dev/null
fi
# These are people's own. kubeadm tells its users to copy admin.conf to their home.
ca=$(sed -n 's/^ *certificate-authority-data: *//p' /etc/kubernetes/kubelet.conf 2>/dev/null | head -n 1)
{ echo /root/; cut -d: -f6 /etc/passwd; } 2>/dev/null | sed 's,/$,,' | sort -u | while read -r home; do
  f=$home/.kube/config
  # A home may be on a file server that does not answer.
  if [ -n "$ca" ] && timeout 5 grep -qsF -e "$ca" "$f"; then echo "$f stays, and is a kubeconfig of the cluster"; fi
done
for f in /var/backups/etcd-*/snapshot.db; do
  [ ! -f "$f" ] || { echo "Kubespray's backups /var/backups/etcd-* stay, and can contain every Secret"; break; }
done
# Last: as long as they are there the host isn't clean.
for folder in /var/lib/kubegraft /var/lib/cni /etc/cni/net.d /var/lib/kubelet /etc/kubernetes; do
  [ ! -d "$folder" ] || find "$(readlink -f "$folder")" -mindepth 1 -depth -delete || exit 1
  # containerd stops when this one is removed.
  [ "$folder" = /etc/cni/net.d ] || rmdir "$folder" 2>/dev/null
done
exit 0

# shellcheck shell=sh
# Gives kubeadm's etcd the manifest $1; $2 is the folder of the cluster's keys.
# systemd runs this, so that it comes to its end without kubegraft.
#
# The API server beside it asks no other member, and would let its clients wait: it is ended first. The kubelet is
# stopped meanwhile, or it would start that server again at once. Both manifests are in their folder at all times.
keys=$2
trap 'systemctl start kubelet.service' EXIT
systemctl stop kubelet.service || exit
# end NAME TENTHS: how long it may take to end by itself.
end() {
  for p in $(processes "$1"); do
    # Not those of workloads, nor of another cluster.
    tr '\0' '\n' <"$p/cmdline" | grep -q -e "^--[a-z-]*=$keys/" || continue
    kill -TERM "${p#/proc/}" 2>/dev/null
    n=0
    while is "$p" "$1" && [ $n -lt "$2" ]; do
      n=$((n + 1))
      sleep 0.1
    done
    ! is "$p" "$1" || kill -KILL "${p#/proc/}" 2>/dev/null
  done
}
end kube-apiserver 20
end etcd 150
mv -f "$1" /etc/kubernetes/manifests/etcd.yaml

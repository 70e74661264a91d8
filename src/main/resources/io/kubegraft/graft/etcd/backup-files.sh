# shellcheck shell=sh
# The keys and settings of a control plane or member, as a tar archive. Names files that are too large on standard error.
. ../../observe/host/etcd-kind.sh
places() {
  printf '%s\n' /etc/kubernetes /etc/ssl/etcd /etc/etcd*.env /var/lib/kubelet/*config.yaml /var/lib/kubelet/kubeadm-flags.env /var/lib/kubelet/pki \
    /etc/default/kubelet /etc/sysconfig/kubelet /etc/containerd /etc/cni/net.d /etc/haproxy /etc/keepalived /etc/hosts
  systemctl show -p FragmentPath -p DropInPaths etcd.service kubelet.service containerd.service 2>/dev/null | sed 's/^[^=]*=//' | tr ' ' '\n'
  # The key of etcd's CA lies beside its certificate.
  etcd_settings 2>/dev/null | tr -d "\"'" | sed -n -e 's/^ETCD_.*_FILE=//p' | sed 'p; s/\.pem$/-key.pem/; s/\.crt$/.key/'
  # What the control plane mounts, but for the system's CAs, logs and sockets.
  cat /etc/kubernetes/manifests/kube-*.y*ml 2>/dev/null | tr -d "\"'\r" | sed -n 's/^\(.*[ {]\)\{0,1\}path: *\(\/[^ ,}]*\).*/\2/p' | sed 's#/*$##' |
    grep -vE '^/(etc|var|var/lib|etc/ssl|etc/ssl/certs|etc/pki)$|^/(etc/pki/(tls|ca-trust)|var/log|var/run|run|dev|proc|sys|usr/libexec|usr/share|lib)(/|$)|/ca-certificates$'
}
# kubeadm keeps whole copies of etcd's data in its tmp.
files() {
  echo "$all" | while read -r place; do
    [ ! -e "$place" ] || find -L "$place" -path /etc/kubernetes/tmp -prune -o -type f ! -name '*.log' ! -name '*.log.gz' ! -name '*\\*' "$@" -print 2>/dev/null
  done | sort -u
}
all=$(places | grep '^/' | sort -u)
files -size +4096k | sed 's/^/large /' >&2
small=$(files ! -size +4096k)
bytes=$(echo "$small" | tr '\n' '\0' | xargs -0 cat | head -c $((${most:?} * 1024 + 1024)) | wc -c)
if [ $((bytes / 1024)) -gt "$most" ]; then
  echo "keys and settings have more than $most kB: move what is neither out of /etc/kubernetes and the control plane's mounts" >&2
  exit 1
fi
echo "$small" | sed 's#^/##' | tar -C / -chf - -T -

# shellcheck shell=sh
# The keys and settings of a control plane or member, as a tar archive. Names the files that it skips on standard error.
. ../../observe/host/etcd-kind.sh
places() {
  printf '%s\n' /etc/kubernetes /etc/ssl/etcd /etc/etcd*.env /var/lib/kubelet/*config.yaml /var/lib/kubelet/kubeadm-flags.env /var/lib/kubelet/pki \
    /etc/default/kubelet /etc/sysconfig/kubelet /etc/containerd /etc/cni/net.d /etc/haproxy /etc/keepalived /etc/hosts
  printf '%s\n' "$units" | sed 's/^[^=]*=//' | tr ' ' '\n'
  # The key of etcd's CA lies beside its certificate.
  etcd_settings 2>/dev/null | sed -n -e 's/^ETCD_.*_FILE=//p' | sed 'p; s/\.pem$/-key.pem/; s/\.crt$/.key/'
  # What the control plane mounts, but for the system's CAs, logs and sockets.
  cat /etc/kubernetes/manifests/kube-*.y*ml 2>/dev/null | tr -d "\"'\r" | sed -n 's/^\(.*[ {]\)\{0,1\}path: *\(\/[^ ,}]*\).*/\2/p' | sed 's#/*$##' |
    grep -vE '^/(etc|var|var/lib|etc/ssl|etc/ssl/certs|etc/pki)$|^/(etc/pki/(tls|ca-trust)|var/log|var/run|run|dev|proc|sys|usr/libexec|usr/share|lib)(/|$)|/ca-certificates$'
}
# list PLACE TEST…: fails if a file may be missing from the list. A path that does not exist and a loop of links hide none.
list() (
  export LC_ALL=C
  place=$1
  shift
  if [ ! -e "$place" ]; then
    case $(ls -dL "$place" 2>&1) in *'No such file'* | *'Not a directory'* | *'Too many levels'*) exit 0 ;; esac
  fi
  # kubeadm keeps whole copies of etcd's data in its tmp.
  if errors=$(find -L "$place" -path /etc/kubernetes/tmp -prune -o -type f ! -name '*.log' ! -name '*.log.gz' "$@" -print 2>&1 >&3); then
    exit 0
  fi
  printf '%s\n' "$errors" | grep -viE 'file system loop|too many levels' >&2 || exit 0
  echo "the files in $place could not be listed" >&2
  exit 1
) 3>&1
files() {
  echo "$all" | while read -r place; do list "$place" "$@" || exit; done
}
units=$(systemctl show -p FragmentPath -p DropInPaths etcd.service kubelet.service containerd.service) || exit
all=$(places | grep '^/' | sort -u)
# tar would read a backslash in its list as an escape.
small=$(files ! -size +4096k ! -name '*\\*') && skipped=$(files \( -size +4096k -o -name '*\\*' \)) || exit
small=$(echo "$small" | sort -u)
printf '%s\n' "$skipped" | sort -u | sed -n 's/^\//skipped &/p' >&2
bytes=$(echo "$small" | tr '\n' '\0' | xargs -0 cat | head -c $((${most:?} * 1024 + 1024)) | wc -c)
if [ $((bytes / 1024)) -gt "$most" ]; then
  echo "keys and settings have more than $most kB: move what is neither out of /etc/kubernetes and the control plane's mounts" >&2
  exit 1
fi
echo "$small" | sed 's#^/##' | tar -C / -chf - -T -

# What makes this host a Kubernetes node. Prints one fact a line; only the site's files have spaces in their paths.
set -u
fact() { echo "$1 $2"; }
# systemctl knows --value only from 230 on.
property() { systemctl show -p "$1" "$2" | sed 's/^[^=]*=//'; }

unit=$(property FragmentPath kubelet.service)
exec_path=$(sed -n 's/^ExecStart=-\{0,1\}\([^ ]*\).*/\1/p' "$unit" | head -n 1)
bin=${exec_path%/*}
fact bindir "$bin"

runtime=
for u in containerd.service crio.service; do
  if [ "$(property ActiveState "$u")" = active ]; then runtime=$u; break; fi
done
fact runtime "$runtime"

config=/etc/containerd/config.toml
# toml KEY: its values, of whichever table.
toml() { sed -n "s/^[[:space:]]*$1[[:space:]]*=[[:space:]]*[\"']\([^\"']*\)[\"'].*/\1/p" $config 2>/dev/null; }

told=$(told)
config_of_kubelet=$(kubelet_config) env_of_kubelet=$(kubelet_env)
root=$(flag root-dir)
[ -n "$root" ] || root=/var/lib/kubelet
reads=$(node_reads "$runtime")

# A haproxy that is no local proxy is a service of the host's own.
haproxy=/nonexistent proxy_pod=/nonexistent
if [ -e /etc/kubernetes/manifests/haproxy.yml ]; then
  haproxy=/etc/haproxy
elif [ -e /etc/kubernetes/manifests/haproxy.yaml ] && [ -e /etc/kubekey/haproxy/haproxy.cfg ]; then
  haproxy=/etc/kubekey/haproxy proxy_pod=/etc/kubernetes/manifests/haproxy.yaml
fi
# Only what lies in the places that Kubespray fills, and what these files name; what a package owns is installed as a package.
list=$(
  for f in kubelet kubeadm containerd containerd-shim containerd-shim-runc-v1 \
    containerd-shim-runc-v2 containerd-stress ctr runc crun crictl nerdctl crio crio-status \
    conmon pinns cri-dockerd runsc youki kata-runtime; do
    [ -e "$bin/$f" ] && echo "$bin/$f"
  done
  for f in "$bin"/containerd-shim-*; do [ -e "$f" ] && echo "$f"; done
  toml BinaryName | while read -r f; do
    case $f in "$bin"/*) [ -e "$f" ] && echo "$f" ;; esac
  done
  case $(toml runtime_type) in
    *kata*) find /opt/kata /etc/kata-containers 2>/dev/null ;;
  esac
  # Units of packages: programs that lie where the kubelet does are copied, and their units with them.
  for u in kubelet.service "$runtime"; do
    f=$(property FragmentPath "$u")
    [ -f "$f" ] || continue
    started=$(sed -n 's/^ExecStart=-\{0,1\}\([^ ]*\).*/\1/p' "$f" | head -n 1)
    [ "${started%/*}" = "$bin" ] || continue
    echo "$f"
    property DropInPaths "$u" | tr ' ' '\n'
  done
  for u in kubelet "${runtime%.service}"; do
    f=/etc/systemd/system/$u.service
    [ -f "$f" ] && echo "$f"
    [ -d "$f.d" ] && echo "$f.d"
    find "$f.d" -type f 2>/dev/null
  done
  find /etc/containerd /etc/crio /etc/nerdctl /opt/cni/bin /etc/kubernetes/patches 2>/dev/null
  for f in /etc/crictl.yaml "$env_of_kubelet" /etc/kubernetes/kubelet-config.yaml \
    /etc/kubernetes/manifests/nginx-proxy.yml /etc/kubernetes/manifests/haproxy.yml \
    "$proxy_pod" /etc/nginx/nginx.conf "$haproxy/haproxy.cfg" /etc/kubernetes/pki \
    /usr/local/share/ca-certificates/etcd-ca.crt /etc/pki/ca-trust/source/anchors/etcd-ca.crt \
    /etc/pki/trust/anchors/etcd-ca.pem; do
    if [ -e "$f" ] || [ -L "$f" ]; then echo "$f"; fi
  done
  # What a package owns comes with it.
  for f in crictl nerdctl kubectl.sh kubeadm.sh; do
    f=/etc/bash_completion.d/$f
    [ -f "$f" ] && [ ! -L "$f" ] && echo "$f"
  done
  for d in /etc/kubernetes /etc/kubernetes/manifests /etc/kubernetes/ssl /etc/nginx "$haproxy" \
    /etc/cni /etc/cni/net.d /opt/cni /var/lib/cni /var/lib/calico "$bin/kubernetes-scripts" \
    /opt/containerd /opt/containerd/bin /opt/containerd/lib /usr/libexec/kubernetes \
    /usr/libexec/kubernetes/kubelet-plugins /usr/libexec/kubernetes/kubelet-plugins/volume \
    /usr/libexec/kubernetes/kubelet-plugins/volume/exec; do
    [ -d "$d" ] && echo "$d"
  done
  echo "$reads" | sed -n 's/^lend //p'
)
list=$(echo "$list" | sort -u)
echo "$reads" | grep '^stays '
# Programs that a package manager put there, with their units: a newcomer may get them from its own.
owned=$({ echo "$list" | grep -v '^/etc/'; echo "$bin/kubectl"; } | owners)
# After an upgrade it still has the old kubelet on its list, and a newcomer must not get that one.
listed=$(echo "$owned" | versions | sed -n 's/^owned kubelet \([0-9.]*\).*/\1/p')
if [ -n "$listed" ]; then
  runs=$("$bin/kubelet" --version 2>/dev/null | sed -n 's/^Kubernetes v\([0-9.]*\).*/\1/p')
  [ "${runs:-$listed}" = "$listed" ] || owned=
fi
if [ -n "$owned" ]; then
  echo "$owned" | versions
  echo "$owned"
fi
site=$(site "$bin" "$root")
printf '%s\n' "$site"
{ echo "$list"; printf '%s\n' "$site" | sed -n 's/^site //p'; } | sort -u | described

{
  echo "$list"
  [ -e /etc/kubernetes/manifests/kube-apiserver.yaml ] && echo "$bin/kubectl"
} | linked

# Where what grows lies, and where that file system is mounted.
folder() { fact "$1" "$2 $(df -kP "$2" 2>/dev/null | sed -n '2s/.*% *//p')"; }
folder pods "$root"
# A key of the whole file stands before its first table.
store=$(sed -n -e '/^[[:space:]]*\[/q' -e "s/^[[:space:]]*root[[:space:]]*=[[:space:]]*[\"']\([^\"']*\)[\"'].*/\1/p" $config 2>/dev/null)
[ "$runtime" != containerd.service ] || folder images "${store:-/var/lib/containerd}"

# Where containerd looks for CNI's plugins, when that is a distribution's folder: /opt/cni/bin comes
# with the files. A file that doesn't say leaves it to the program.
folders() {
  sed -n "s/^[[:space:]]*bin_dirs\{0,1\}[[:space:]]*=//p" | tr "\"'[], " '\n\n\n\n\n\n' | grep '^/'
}
plugins() {
  cni=$( (folders </etc/containerd/config.toml || PATH=$bin:$PATH containerd config dump | folders) 2>/dev/null)
  for d in $cni; do [ "$d" = /opt/cni/bin ] && return; done
  for d in $cni; do
    if [ -e "$d/loopback" ]; then fact cni "$d/loopback" && return; fi
  done
}
if [ "$runtime" != crio.service ]; then
  plugins
fi

# Programs that containerd's configuration names and that lie elsewhere: somebody else's packages.
toml BinaryName | sort -u | while read -r f; do
  case $f in "$bin"/* | /opt/kata/* | */runc) continue ;; esac
  case $f in /*) [ -e "$f" ] && fact runtimefile "${f##*/} $f" ;; esac
done
toml runtime_type | sort -u | while read -r t; do
  case $t in
    *.runc.*) continue ;;
    /*) f=$t ;;
    io.containerd.*) s=${t#io.containerd.} f=containerd-shim-${s%.*}-${s##*.} ;;
    *) continue ;;
  esac
  case $f in
    "$bin"/* | /opt/kata/*) continue ;;
    /*) ;;
    *) [ -e "$bin/$f" ] && continue
      f=$(PATH=$PATH:/usr/bin:/usr/sbin command -v "$f") || continue ;;
  esac
  [ -e "$f" ] && fact runtimefile "${f##*/} $f"
done

# What the kubelet's configuration asks of a host. Kubespray writes a space before some colons.
kubelet() {
  sed -n "s/^$1 *: *//p" "$config_of_kubelet" 2>/dev/null | tr -d "\"'" |
    sed 's/ *\(#.*\)\{0,1\}$//' | head -n 1
}
fact failswapon "$(kubelet failSwapOn)"
fact resolvconf "$(kubelet resolvConf)"

# A runtime that a package manager brought. Where /lib is a link to /usr/lib, systemd and the package
# may spell the unit's path differently.
if [ -n "$runtime" ]; then
  path=$(property FragmentPath "$runtime")
  other=
  case $path in
    /lib/*) other=/usr$path ;;
    /usr/lib/*) other=${path#/usr} ;;
  esac
  # One whose programs are copied needs no package.
  if [ -n "$other" ] && ! echo "$list" | grep -qxF -e "$path" -e "$other"; then
    package=
    if command -v dpkg-query >/dev/null 2>&1; then
      p=$(dpkg-query -S "$path" "$other" 2>/dev/null | sed -n 's/: .*//p' | head -n 1)
      [ -n "$p" ] && package=$(dpkg-query -W -f 'package ${Package} ${Version}\n' "$p" 2>/dev/null)
    fi
    for f in "$path" "$other"; do
      # rpm tells on standard output, too, that a file is of no package.
      if [ -z "$package" ] && command -v rpm >/dev/null 2>&1; then
        package=$(rpm -qf --qf 'package %{NAME} %{VERSION}-%{RELEASE}\n' "$f" 2>/dev/null) || package=
      fi
    done
    if [ -n "$package" ]; then echo "$package"; else fact unpackaged "$path"; fi
  fi
fi

# How the kubelet is started. A proxy's password is nobody's business.
if [ -f "$env_of_kubelet" ]; then
  fact kubeletenv "$(sed 's#://[^/@ ]*@#://CUT@#g' "$env_of_kubelet" | base64 | tr -d '\n')"
fi
fact kubeletunit "$(echo "$unit_of_kubelet" | sed 's#://[^/@ ]*@#://CUT@#g' | base64 | tr -d '\n')"
if echo "$envs_of_kubelet" | grep -qx /var/lib/kubelet/kubeadm-flags.env; then
  fact kubeadmflags "$(sed -n 's/^KUBELET_KUBEADM_ARGS="\{0,1\}\(.*[^"]\)"\{0,1\}$/\1/p' /var/lib/kubelet/kubeadm-flags.env 2>/dev/null | tail -n 1)"
fi
fact kubeletversion "$("$exec_path" --version 2>/dev/null | sed -n 's/^Kubernetes //p' | head -n 1)"
fact kubeadmversion "$("$bin/kubeadm" version -o short 2>/dev/null | head -n 1)"
grep -q '^serverTLSBootstrap *: *true' "$config_of_kubelet" 2>/dev/null && fact serving yes

server=$(sed -n 's/^ *server: *//p' /etc/kubernetes/kubelet.conf | head -n 1)
fact server "$server"
# Secrets stay here: their values are cut off before anything is sent, however the file is written:
# with quotes, in braces, or with the value on a line of its own.
if [ -f /etc/kubernetes/kubeadm-client.conf ]; then
  fact joinconfig "$(sed \
    -e "s/\([Tt]oken[\"']\{0,1\} *:\) *[^ #].*/\1 CUT/" \
    -e "s/\(certificateKey[\"']\{0,1\} *:\) *[^ #].*/\1 CUT/" \
    -e "s/^\( *\)[\"']\{0,1\}[a-z0-9]\{6\}\.[a-z0-9]\{16\}[\"']\{0,1\} *$/\1CUT/" \
    /etc/kubernetes/kubeadm-client.conf | base64 | tr -d '\n')"
fi
sed -n 's/^ *-* *image: *//p' /etc/kubernetes/manifests/*.y*ml 2>/dev/null | tr -d "\"'" | sed 's/^/start /'
# first KEY FILE...: its first value in these files.
first() {
  k=$1 && shift
  cat "$@" 2>/dev/null | sed -n "s/^ *$k *: *//p" | tr -d "\"'" | head -n 1
}
# What a join must name, where no file says how the host has joined.
own=/etc/kubernetes/kubeadm-controlplane.yaml
[ -f "$own" ] || own=/etc/kubernetes/kubeadm-config.yaml
socket=$(first criSocket "$own")
[ -n "$socket" ] || socket=$(first containerRuntimeEndpoint /var/lib/kubelet/instance-config.yaml "$config_of_kubelet")
[ -n "$socket" ] || socket=$(flag container-runtime-endpoint)
fact crisocket "$socket"
fact clientca "$(first clientCAFile "$config_of_kubelet")"
patches=$(sed -n '/^patches:/,/^[^ p]/p' "$own" 2>/dev/null | sed -n 's/^ *directory: *//p' | tr -d "\"'" | head -n 1)
# kubeadm keeps no record of `--patches`: the usual folder counts.
if [ ! -f "$own" ] && [ -n "$(ls /etc/kubernetes/patches 2>/dev/null)" ]; then patches=/etc/kubernetes/patches; fi
fact patches "$patches"
# A first worker is modelled on a control plane: which images are of static pods that no worker runs, and which API
# server kube-proxy asks on every node.
if [ -e /etc/kubernetes/manifests/kube-apiserver.yaml ]; then
  fact controlplane yes
  for f in /etc/kubernetes/manifests/*.y*ml; do
    case $f in */nginx-proxy.yml | */haproxy.yml) continue ;; esac
    sed -n 's/^ *-* *image: *//p' "$f" | tr -d "\"'" | sed 's/^/static /'
  done
  fact asked "$(first server "$root"/pods/*/volumes/kubernetes.io~configmap/kube-proxy/kubeconfig.conf)"
fi
sandbox() { sed -n "s/^ *sandbox\(_image\)\{0,1\} *= *[\"']\(..*\)[\"'].*/start \2/p"; }
# A file that doesn't say leaves it to the program; the newcomer gets both.
if ! sandbox 2>/dev/null </etc/containerd/config.toml | grep . && [ "$runtime" = containerd.service ]; then
  PATH=$bin:$PATH containerd config dump 2>/dev/null | sandbox
fi
sed -n 's/^ *pause_image *= *"\(.*\)".*/start \1/p' /etc/crio/crio.conf /etc/crio/crio.conf.d/*.conf 2>/dev/null
if [ "$runtime" = containerd.service ]; then
  # Only what can be exported: with discard_unpacked_layers the content is gone after unpacking.
  PATH=$bin:$PATH ctr -n k8s.io images check 2>/dev/null | while read -r ref _ _ status _; do
    case $ref in sha256:*) continue ;; esac
    case $status in complete*) fact image "$ref" ;; esac
  done
fi
sed -n '/^# Ansible inventory hosts BEGIN/,/^# Ansible inventory hosts END/p' /etc/hosts | grep -v '^#' | sed 's/^/hosts /'
sed -e '/^# Ansible inventory hosts BEGIN/,/^# Ansible inventory hosts END/d' -e 's/#.*//' \
  -e '/^[[:space:]]*$/d' -e 's/^/hostsline /' /etc/hosts

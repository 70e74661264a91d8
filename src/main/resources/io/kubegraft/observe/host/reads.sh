# What a node reads beside Kubespray's own files. Prints `lend PATH` for what a new node gets, too, and `stays PATH|WHY`
# for what is this host's own.
#
# Lent: what the kubelet's flags and configuration and containerd's configuration name, and the credentials for
# registries where a kubelet looks for them; and, from a worker, small texts in /etc/kubernetes that name no host and
# hold no secret, for somebody put them there for every node.
# Never lent: private keys and the certificate of the kubelet, static pods of the host's own.

# The kubelet's unit with its drop-ins, and the files that it takes flags from.
unit_of_kubelet=$(systemctl cat kubelet.service 2>/dev/null)
envs_of_kubelet=$(echo "$unit_of_kubelet" | sed -n 's/^EnvironmentFile=-\{0,1\}//p')
# The one that is the operator's: Kubespray's, else that of the packages of Kubernetes.
kubelet_env() {
  e=$(echo "$envs_of_kubelet" | grep -x -e /etc/kubernetes/kubelet.env -e /etc/default/kubelet -e /etc/sysconfig/kubelet | tail -n 1)
  [ -n "$e" ] || e=/etc/kubernetes/kubelet.env
  echo "$e"
}
# told: the kubelet's unit, environment and configuration, without comments.
told() {
  kubeadms=$(echo "$envs_of_kubelet" | grep -x /var/lib/kubelet/kubeadm-flags.env)
  told=$({ echo "$unit_of_kubelet"; cat "$(kubelet_env)" "${kubeadms:-/dev/null}"; } 2>/dev/null | sed 's/^ *#.*//')
  echo "$told"
  sed 's/^ *#.*//' "$(kubelet_config)" 2>/dev/null
}
kubelet_config() {
  c=$(flag config)
  [ -r "$c" ] || c=/etc/kubernetes/kubelet-config.yaml
  echo "$c"
}
# flag NAME: its value on the kubelet's command line, as $told has it.
flag() { echo "$told" | sed -n "s/.*--$1[= ]\([^ \"'\\]*\).*/\1/p" | head -n 1; }
# The paths in a text.
paths() { tr -c 'A-Za-z0-9._/@+%-' '\n' | sed -e 's/^-*//' -e 's#//*$##' | grep '^/[^/]' | sort -u; }

# Whoever names a path of these names a place where it writes, or what every host has of its own.
place() {
  case $1 in
    /run/* | /var/run/* | /proc/* | /sys/* | /dev/* | /var/log/* | /var/lib/containerd* | /var/lib/cni*) return 0 ;;
    "$root" | "$root"/* | /etc/cni/* | /opt/cni/* | /opt/containerd*) return 0 ;;
    /etc/kubernetes | /etc/kubernetes/kubelet.conf | /etc/kubernetes/bootstrap-kubelet.conf | /etc/kubernetes/ssl* | /etc/kubernetes/pki* | /etc/kubernetes/manifests*) return 0 ;;
    /etc/resolv.conf | /etc/hosts | /etc/machine-id | /etc/os-release | /etc/ssl/certs | /etc/ssl/certs/ca-certificates.crt | /etc/pki/tls/certs/*) return 0 ;;
    /usr/lib/* | /lib/* | /usr/bin/* | /bin/* | /usr/sbin/* | /sbin/* | /usr/share/* | /usr/libexec/*) return 0 ;;
  esac
  return 1
}

# Of the paths that are named: the files that are there, a folder of configuration with all that is in it.
named() {
  while read -r f; do
    place "$f" && continue
    if [ -f "$f" ]; then
      # Programs are other lines' business.
      [ -x "$f" ] && continue
      echo "$f"
      [ -L "$f" ] && readlink -f "$f"
    elif [ -d "$f" ]; then
      case $f in
        /etc/*/*) find "$f" -type f | while read -r g; do place "$g" || echo "$g"; done ;;
      esac
    fi
  done
}

providers() {
  config=$(flag image-credential-provider-config) dir=$(flag image-credential-provider-bin-dir)
  [ -r "$config" ] && [ -n "$dir" ] || return
  sed -n 's/^[ -]*"\{0,1\}name"\{0,1\} *: *//p' "$config" | tr -d "\"', " | while read -r p; do
    if [ -n "$p" ] && [ -f "$dir/$p" ]; then echo "lend $dir/$p"; fi
  done
}

of_kubelet() {
  serving=$(flag tls-cert-file)
  [ -n "$serving" ] || serving=$(echo "$told" | sed -n "s/^tlsCertFile *: *[\"']\{0,1\}\([^\"' ]*\).*/\1/p" | head -n 1)
  echo "$told" | paths | named | while read -r f; do
    if grep -q 'PRIVATE KEY' "$f" 2>/dev/null; then
      echo "stays $f|a private key"
    elif [ "$f" = "$serving" ]; then
      echo "stays $f|the serving certificate of its kubelet"
    else
      echo "lend $f"
    fi
  done
}

of_containerd() {
  sed -e 's/^ *#.*//' -e '/BinaryName/d' -e '/runtime_\(type\|path\)/d' /etc/containerd/config.toml 2>/dev/null |
    paths | named | sed 's/^/lend /'
  runtime_configs | with_links | sed 's/^/lend /'
}

# Every name and address of this host, one a line.
selves() {
  name=$(uname -n)
  override=$(flag hostname-override)
  echo "$name"
  echo "${name%%.*}"
  if [ -n "$override" ]; then echo "$override"; fi
  flag node-ip | tr ',' '\n'
  # Every node has the addresses of these links: those of Services, of its DNS cache, of Docker's bridge.
  ip -o addr 2>/dev/null | grep -vE '^[0-9]+: (kube-ipvs0|kube-dummy-if|nodelocaldns|docker0)[ @]' |
    sed -n 's/.* inet6\{0,1\} \([^ /]*\).*/\1/p' | grep -v -e '^127\.' -e '^::1$' -e '^fe80:'
}

beside() {
  own=$(selves | sort -u)
  find /etc/kubernetes/ -type f ! -path '/etc/kubernetes/ssl/*' ! -path '/etc/kubernetes/pki/*' \
    ! -path '/etc/kubernetes/manifests/*' ! -path '/etc/kubernetes/patches/*' ! -path '/etc/kubernetes/tmp/*' \
    ! -path '*/kubeadm*' ! -name '.*' ! -name '*.conf' ! -name '*~' ! -name '*.old' ! -name '*.bak' ! -name '*.orig' \
    ! -name kubelet.env ! -name kubelet-config.yaml | while read -r f; do
    if grep -q 'PRIVATE KEY' "$f" 2>/dev/null; then
      echo "stays $f|a private key"
    elif grep -q -e 'client-key-data' -e '[Tt]oken *:' -e '[Pp]assword *:' "$f" 2>/dev/null; then
      echo "stays $f|it may hold a secret"
    elif [ "$(find "$f" -size -512)" != "$f" ] || [ "$(tr -d '\000' <"$f" | wc -c)" != "$(wc -c <"$f")" ]; then
      echo "stays $f|not a small text file"
    elif echo "$own" | grep -qwF -f - "$f"; then
      echo "stays $f|it names this host"
    else
      echo "lend $f"
    fi
  done
  find /etc/kubernetes/manifests -type f ! -name nginx-proxy.yml ! -name haproxy.yml 2>/dev/null | while read -r f; do
    # KubeKey's local proxy.
    if [ "${f##*/}" = haproxy.yaml ] && [ -e /etc/kubekey/haproxy/haproxy.cfg ]; then continue; fi
    echo "stays $f|a static pod of this host"
  done
}

# A folder that not everybody may look into stays so; where that is not said it gets the usual mode.
# Reads lines `lend PATH`, and prints them with such folders.
with_closed_parents() {
  lent=$(cat)
  {
    printf '%s\n' "$lent"
    printf '%s\n' "$lent" | sed -n 's#^lend \(.*\)/[^/]*$#\1#p' | sort -u | while IFS= read -r d; do
      while :; do
        case $d in
          "$root" | "$root"/*) break ;;
          /etc/* | /opt/* | /srv/* | /var/lib/* | /usr/local/* | /home/*) ;;
          *) break ;;
        esac
        case $(stat -c %a "$d") in *0) printf 'lend %s\n' "$d" ;; esac
        d=${d%/*}
      done
    done
  } | grep . | sort -u
}

# Reads paths, and prints `link PATH|TARGET` for links, then `file KIND|MODE|OWNER|GROUP|SIZE|PATH` for all.
described() {
  paths=$(cat)
  # Not by stat's %N: how it quotes differs from one stat to another.
  printf '%s\n' "$paths" | while IFS= read -r f; do
    if [ -L "$f" ]; then printf 'link %s|%s\n' "$f" "$(readlink "$f")"; fi
  done
  printf '%s\n' "$paths" | grep . | tr '\n' '\0' | xargs -0 stat -c 'file %F|%a|%U|%G|%s|%n'
}

# node_reads RUNTIME: with $told, and the kubelet's folder in $root
node_reads() {
  reads=$(
    providers
    for f in "$root/config.json" "$root/.dockercfg" /.docker/config.json; do
      if [ -f "$f" ]; then echo "lend $f"; fi
    done
    [ "$1" = containerd.service ] && of_containerd
    of_kubelet
    [ -e /etc/kubernetes/manifests/kube-apiserver.yaml ] || beside
  )
  # What one rule keeps here no other lends.
  kept=$(echo "$reads" | sed -n 's/^stays \([^|]*\)|.*/\1/p')
  {
    echo "$reads" | grep '^stays '
    echo "$reads" | sed -n 's/^lend //p' | while read -r f; do
      if [ -z "$kept" ] || ! echo "$kept" | grep -qxF "$f"; then echo "lend $f"; fi
    done | with_closed_parents
  } | sort -u
}

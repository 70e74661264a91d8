# shellcheck shell=sh
# The certificates that this host's programs are told to use, and those that its servers show. Prints one fact a line,
# with tabs between its parts. Of a key it prints only the public half.
. ./credential.sh
. ./etcd-kind.sh
. ./reads.sh
: "${timeout_factor?}" "${only?}"
tab=$(printf '\t')
fact() (IFS=$tab && printf '%s\n' "$*")
seen=

# wanted FILE: whether its key and its servers are looked at, which takes time. $only is empty, or has <FILE>.
# The same for the process of a static pod, by its name.
wanted() { case $only in '' | *"<$1>"*) ;; *) return 1 ;; esac; }

# pair USE FILE KEY_FILE: once for each file, however many programs read it.
pair() {
  [ -n "$2" ] || return 0
  real=$(readlink -f "$2") || real=$2
  case $seen in *"<$real>"*) return 0 ;; esac
  seen="$seen<$real>"
  found=$(certificates_in "$2")
  [ -n "$found" ] || { fact damaged "$1" "$2"; return 0; }
  publics='' aside=''
  if wanted "$2"; then
    publics=$(for key in $(keys_in "$3"); do echo "$key" | base64 -d | public_of; printf ,; done)
    [ ! -s "$3.kubegraft-next" ] || fact requested "$2" "$(public_of <"$3.kubegraft-next")"
    [ ! -e "$2.kubegraft-old" ] || aside=$(certificates_in "$2.kubegraft-old" | tr '\n' ,)
  fi
  for one in $found; do fact certificate "$1" "$2" "$3" "$one" "$publics" "$aside"; done
}
optional() { [ ! -e "$2" ] || pair "$@"; }
ca() {
  [ -n "$1" ] || return 0
  case $1 in *.pem) ca_key=${1%.pem}-key.pem ;; *) ca_key=${1%.crt}.key ;; esac
  pair ca "$1" "$ca_key"
  trusts "$1"
  for copy in "$1".kubegraft-from-*ca "$1".kubegraft-to-*ca; do optional ca "$copy" "$ca_key${copy#"$1"}"; done
}

# trusts FILE: of CAs, or a kubeconfig.
trusts() {
  [ -f "$1" ] || return 0
  real=$(readlink -f "$1")
  case $seen in *"<trusts $real>"*) return 0 ;; esac
  seen="$seen<trusts $real>"
  if grep -q -e '-BEGIN CERTIFICATE-' "$1"; then
    fact trusts "$1" "$(certificates_of <"$1")"
  else
    for field in $(embedded certificate-authority-data "$1" | sort -u); do fact trusts "$1" "$field"; done
    trusts "$(named_in "$1" certificate-authority)"
  fi
}

# kubeconfig USE FILE. One that logs in by a token or a program has no certificate.
kubeconfig() {
  [ -f "$2" ] || return 0
  case $2 in /home/*) ;; *) trusts "$2" ;; esac
  if [ -n "$(embedded client-certificate-data "$2")" ]; then
    pair "$1" "$2" "$2"
  elif [ "$1" != admin-copy ]; then
    pair "$1" "$(named_in "$2" client-certificate)" "$(named_in "$2" client-key)"
  fi
}
# named_in KUBECONFIG FIELD: a path there counts from the kubeconfig's folder.
named_in() (
  file=$(sed -n "s/^ *\"\{0,1\}$2\"\{0,1\} *: *//p" "$1" | head -n 1 | tr -d "\"',\r")
  case $file in '' | /*) echo "$file" ;; *) echo "${1%/*}/$file" ;; esac
)

# field NAME: its last value in the YAML or JSON on standard input.
field() { sed 's/#.*//' | tr -d "\"'\r" | tr ',{}' '\n' | sed -n "s/^[[:space:]]*$1 *: *\([^ ]*\).*/\1/p" | tail -n 1; }

# shows FILE ADDRESS [NAME]
shows() {
  wanted "$1" || return 0
  shown=$(timeout $((5 * timeout_factor)) openssl s_client -connect "$2" ${3:+-servername "$3"} </dev/null 2>/dev/null | certificates_of)
  [ -z "$shown" ] || fact shows "$1" "$2" "$shown"
}

started() {
  [ -n "$2" ] || return 0
  ticks=$(sed 's/.*) //' "/proc/$2/stat" 2>/dev/null | cut -d ' ' -f 20)
  [ -z "$ticks" ] || fact started "$1" $(($(sed -n 's/^btime //p' /proc/stat) + ticks / 100))
}

of_control_plane() {
  api_words=$(pod_words kube-apiserver) manager_words=$(pod_words kube-controller-manager)
  for name in client-ca-file requestheader-client-ca-file etcd-cafile; do ca "$(pod_flag kube-apiserver $name)"; done
  while read -r use certificate key; do
    pair "$use" "$(pod_flag kube-apiserver "$certificate")" "$(pod_flag kube-apiserver "$key")"
  done <<'END'
apiserver tls-cert-file tls-private-key-file
apiserver-kubelet-client kubelet-client-certificate kubelet-client-key
front-proxy-client proxy-client-cert-file proxy-client-key-file
apiserver-etcd-client etcd-certfile etcd-keyfile
END
  serving=$(pod_flag kube-apiserver tls-cert-file) address=$(api_address)
  if [ -n "$serving" ]; then shows "$serving" "$address"; else fact damaged apiserver /etc/kubernetes/manifests/kube-apiserver.yaml; fi
  shows '' "$address" apiserver-loopback-client
  for name in admin super-admin; do kubeconfig $name /etc/kubernetes/$name.conf; done
  for name in controller-manager scheduler; do
    # A scheduler may have a file of settings in the place of flags.
    config=$(pod_flag kube-$name config)
    [ -f "$config" ] || config=/dev/null
    for file in "$(field kubeconfig <"$config")" "$(pod_flag kube-$name kubeconfig)" /etc/kubernetes/$name.conf; do
      [ ! -f "$file" ] || break
    done
    kubeconfig $name "$(pod_flag kube-$name authentication-kubeconfig)"
    [ ! -e /etc/kubernetes/manifests/kube-$name.yaml ] || kubeconfig $name "$file"
    wanted kube-$name || continue
    started kube-$name "$(pod_processes kube-$name | head -n 1)"
    elected=$(pod_flag kube-$name leader-elect)
    case ${elected:-$(field leaderElect <"$config")} in [fF]* | 0) fact unelected kube-$name ;; esac
  done
  # Such a pod has the file as it was when its container started.
  for manifest in /etc/kubernetes/manifests/*.y*ml; do
    file=$(sed -n "s#^[ -]*path: *[\"']\{0,1\}\(/etc/kubernetes/[a-z-]*admin\.conf\).*#\1#p" "$manifest" | head -n 1)
    name=${manifest##*/}
    # Konnectivity's server shows the API server's certificate, and reads it once.
    if [ -z "$file" ] && [ "$name" != kube-apiserver.yaml ] && grep -qsF -e "/${serving##*/}" "$manifest"; then file=$serving; fi
    [ -z "$file" ] || fact mounts "${name%.*}" "$file"
    if [ "${name%.*}" = kube-vip ] && wanted kube-vip; then started kube-vip "$(pod_processes kube-vip | head -n 1)"; fi
  done
  for file in /root/.kube/config /home/*/.kube/config; do kubeconfig admin-copy "$file"; done
  file=$(pod_flag kube-apiserver kubelet-certificate-authority)
  [ -z "$file" ] || { fact checks-kubelets && trusts "$file"; }
  file=$(pod_flag kube-controller-manager root-ca-file)
  fact root-ca "$file"
  trusts "$file"
  [ -n "$only" ] || signers "$(readlink -f "$(pod_flag kube-apiserver client-ca-file)")"
}

# signers CA: a rotation knows what to do only if the controller manager signs with that file, and nobody else does.
signers() {
  if systemctl is-active --quiet k8s-certs-renew.timer 2>/dev/null; then
    fact mark renewal-timer.active
  fi
  for name in '' kubelet-client- kubelet-serving- kube-apiserver-client- legacy-unknown-; do
    file=$(pod_flag kube-controller-manager "cluster-signing-${name}cert-file")
    [ -z "$file" ] || [ "$(readlink -f "${file%.kubegraft-signer}")" = "$1" ] ||
      fact obstacle ca "its controller manager signs with $file, and its API server trusts $1"
  done
}

setting() { echo "$settings" | sed -n "s/^$1=//p" | tail -n 1 | tr -d "\"'\r"; }
listener() (
  url=$(setting "$1" | tr , '\n' | sed -n 's#^https://\([^/]*\).*#\1#p' | head -n 1)
  local_address "${url%:*}" "${url##*:}"
)
of_etcd() {
  settings=$(etcd_settings)
  ca "$(setting ETCD_TRUSTED_CA_FILE)"
  ca "$(setting ETCD_PEER_TRUSTED_CA_FILE)"
  pair etcd-server "$(setting ETCD_CERT_FILE)" "$(setting ETCD_KEY_FILE)"
  pair etcd-peer "$(setting ETCD_PEER_CERT_FILE)" "$(setting ETCD_PEER_KEY_FILE)"
  optional etcd-client "$(setting ETCDCTL_CERT)" "$(setting ETCDCTL_KEY)"
  [ -z "$(setting ETCD_CERT_FILE)" ] || shows "$(setting ETCD_CERT_FILE)" "$(listener ETCD_LISTEN_CLIENT_URLS)"
  [ -z "$(setting ETCD_PEER_CERT_FILE)" ] || shows "$(setting ETCD_PEER_CERT_FILE)" "$(listener ETCD_LISTEN_PEER_URLS)"
  file=$(setting ETCD_CERT_FILE)
  optional etcd-client "${file%/*}/healthcheck-client.crt" "${file%/*}/healthcheck-client.key"
}

# of_kubelet_told FLAG FIELD: the flag counts more than the configuration, and a drop-in more than the files before it.
of_kubelet_told() (
  value=$(flag "$1")
  [ -n "$value" ] || value=$(echo "$configured" | field "$2")
  echo "$value"
)
of_node() {
  told=$(told)
  folder=$(flag config-dir)
  configured=$(
    { kubelet_config && { [ ! -d "$folder" ] || find "$folder/" -name '*.conf' ! -type d | LC_ALL=C sort; }; } |
      while read -r file; do cat "$file" 2>/dev/null && echo; done
  )
  folder=$(flag cert-dir)
  [ -n "$folder" ] || folder=/var/lib/kubelet/pki
  ca "$(of_kubelet_told client-ca-file clientCAFile)"
  [ ! -e /etc/kubernetes/pki/ca.crt ] || ca /etc/kubernetes/pki/ca.crt
  kubeconfig kubelet-client /etc/kubernetes/kubelet.conf
  optional kubelet-client "$folder/kubelet-client-current.pem" "$folder/kubelet-client-current.pem"
  serving=$(of_kubelet_told tls-cert-file tlsCertFile)
  if [ -n "$serving" ]; then
    key=$(of_kubelet_told tls-private-key-file tlsPrivateKeyFile)
  elif [ "$(of_kubelet_told rotate-server-certificates serverTLSBootstrap)" = true ] ||
    echo "$told" | grep -qE -e '--rotate-server-certificates($|[^=])'; then
    serving=$folder/kubelet-server-current.pem key=$folder/kubelet-server-current.pem
  else
    serving=$folder/kubelet.crt key=$folder/kubelet.key
  fi
  optional kubelet-serving "$serving" "$key"
  port=$(of_kubelet_told port port)
  shows "$serving" "$(local_address "$(of_kubelet_told address address)" "${port:-10250}")"
  started kubelet "$(unit_process kubelet)"
  [ -n "$only" ] || fact kubelet "$("$(kubelet_program)" --version 2>/dev/null | sed 's/.* //')"
}

# Those that no known program reads, such as Konnectivity's.
other_kubeconfigs() {
  for file in /etc/kubernetes/*.conf /etc/kubernetes/*.kubeconfig; do
    [ -f "$file" ] || continue
    case $seen in *"<trusts $(readlink -f "$file")>"*) continue ;; esac
    for field in $(embedded certificate-authority-data "$file"); do fact other-kubeconfig "$file" "$field"; done
  done
}

fact hostname "$(uname -n)"
! command -v openssl >/dev/null || fact openssl
[ ! -r /etc/kubernetes/manifests/kube-apiserver.yaml ] || of_control_plane
if [ -r /etc/etcd.env ] || etcd_is_pod; then of_etcd; fi
[ ! -r /etc/kubernetes/kubelet.conf ] || of_node
[ -n "$only" ] || other_kubeconfigs
# Kubespray gives these to the workers of a pod network that asks etcd.
file=/etc/ssl/etcd/ssl/node-$(uname -n)
if [ -e "$file.pem" ] && [ -r /etc/kubernetes/kubelet.conf ]; then
  ca /etc/ssl/etcd/ssl/ca.pem
  pair etcd-client "$file.pem" "$file-key.pem"
fi
# Its copies for Calico and Cilium are hard links: they would stay behind when the other name gets a new file.
for folder in /etc/calico/certs /etc/cilium/certs; do
  [ -e $folder/ca_cert.crt ] || continue
  for file in $folder/ca_cert.crt /etc/kubernetes/ssl/etcd/ca.crt; do [ ! -e "$file" ] || ca "$file"; done
  optional etcd-client $folder/cert.crt $folder/key.pem
  optional etcd-client /etc/kubernetes/ssl/apiserver-etcd-client.crt /etc/kubernetes/ssl/apiserver-etcd-client.key
done
for file in /etc/calico/certs/ca_cert.crt /etc/cilium/certs/ca_cert.crt /etc/etcd-events.env; do
  [ ! -e $file ] || fact obstacle etcd-ca "$file belongs to a pod network or a second etcd that has this CA, too"
done
# Kubespray has etcd's CA among those of the system.
for file in /usr/local/share/ca-certificates/etcd-ca.crt /etc/pki/ca-trust/source/anchors/etcd-ca.crt /etc/pki/trust/anchors/etcd-ca.pem; do
  trusts $file
done
for file in /var/lib/kubegraft/marks/*; do [ ! -e "$file" ] || fact mark "${file##*/}"; done
df -kP /etc/kubernetes/ /etc/ssl/etcd/ /var/lib/kubelet/pki/ 2>/dev/null | sed -n "s/^.* \([0-9][0-9]*\)  *[0-9-]*%* \/.*/free$tab\1/p"
fact end "$(date +%s)"

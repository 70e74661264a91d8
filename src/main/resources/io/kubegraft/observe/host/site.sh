# shellcheck shell=sh
# What a site gives to all its nodes: registries' certificates, trusted CAs, NetworkManager's settings, tools.
# After reads.sh and trusts.sh.

# way PATH: every link on the way to it, then its real path. A host that has all of these finds the file by that path.
way() (
  at='' rest=${1#/} links=0
  while [ -n "$rest" ]; do
    part=${rest%%/*}
    case $rest in */*) rest=${rest#*/} ;; *) rest='' ;; esac
    case $part in
      '' | .) continue ;;
      ..) at=${at%/*} && continue ;;
    esac
    if [ -L "$at/$part" ]; then
      links=$((links + 1))
      [ $links -le 40 ] || exit 0
      printf '%s\n' "$at/$part"
      target=$(readlink "$at/$part")
      case $target in /*) at='' ;; esac
      rest=${target#/}/$rest
    else
      at=$at/$part
    fi
  done
  printf '%s\n' "${at:-/}"
)

# Whether every host has its own: its identity, its accounts, what its system or its join makes.
each_hosts_own() {
  case $1/ in
    /proc/* | /sys/* | /dev/* | /run/* | /var/run/* | /boot/* | /var/log/* | /var/lib/dpkg/* | /var/lib/rpm/*) ;;
    /bin/ | /sbin/ | /lib/ | /lib64/ | /etc/ssl/certs/ | /etc/pki/tls/certs/ | /etc/kubernetes/pki/) ;;
    /etc/machine-id/ | /etc/hostname/ | /etc/hosts/ | /etc/resolv.conf/ | /etc/fstab/ | /etc/ssh/ssh_host_*) ;;
    /etc/passwd* | /etc/shadow* | /etc/group/ | /etc/group-/ | /etc/gshadow*) ;;
    /etc/netplan/* | /etc/network/interfaces* | /etc/NetworkManager/system-connections/*) ;;
    /etc/systemd/resolved.conf.d/kubespray.conf/) ;;
    /etc/ssl/certs/ca-certificates.crt/ | /etc/ssl/ca-bundle.pem/ | /etc/pki/tls/cert.pem/) ;;
    /etc/pki/tls/certs/ca-bundle* | /etc/pki/ca-trust/extracted/* | /var/lib/ca-certificates/*) ;;
    /usr/share/ca-certificates/mozilla/*) ;;
    /var/lib/kubelet/pki/* | /var/lib/kubelet/pods/* | /var/lib/containerd/* | /var/lib/kubegraft/*) ;;
    /var/lib/etcd/* | /etc/ssl/etcd/* | /etc/etcd.env/) ;;
    /etc/kubernetes/*)
      case ${1#*/kubernetes/} in
        ssl/ca.* | ssl/sa.* | ssl/apiserver* | ssl/front-proxy* | ssl/etcd*) ;;
        pki/ca.* | pki/sa.* | pki/apiserver* | pki/front-proxy* | pki/etcd*) ;;
        *admin.conf* | *kubelet.conf* | controller-manager.conf* | scheduler.conf* | kubeadm*) ;;
        manifests/kube-apiserver.* | manifests/kube-scheduler.* | manifests/kube-controller* | manifests/etcd.*) ;;
        *) return 1 ;;
      esac
      ;;
    *) return 1 ;;
  esac
}

# Reads paths, and prints what a host needs to find the same files by them.
with_links() {
  while IFS= read -r f; do
    if [ -e "$f" ] && ! each_hosts_own "$f"; then way "$f"; fi
  done | while IFS= read -r f; do each_hosts_own "$f" || printf '%s\n' "$f"; done
}

# The strings of TOML in either kind of quotes, and what is between them, one a line, without comments.
toml_words() { grep -oE "\"([^\"\\\\]|\\\\.)*\"|'[^']*'|#.*|[^\"'#]+" | grep -v '^#'; }
unquoted() { sed -n "s/^[\"']\(..*\)[\"']\$/\1/p"; }
# The TOML on standard input in one line, so that it does not matter where a value has its line breaks.
toml_line() {
  tr -d '\r' | sed -e "/=[[:space:]]*[\"']\{3\}\$/N" -e 's/\n//' -e 's/"""/"/g' -e "s/'''/'/g" -e 's/^/ /' |
    toml_words | tr -d '\n'
}
# toml_values KEYS: the strings that these keys have as their value, alone or in a list. KEYS is a regular expression.
toml_values() {
  grep -oE "(^|[^A-Za-z0-9_])($1)[\"']?[[:space:]]*=[[:space:]]*(\"[^\"]*\"|'[^']*'|\[[^]]*\])" |
    sed 's/^[^=]*=//' | toml_words | unquoted
}
# from FOLDER: makes paths absolute.
from() { while IFS= read -r f; do case $f in /*) printf '%s\n' "$f" ;; *) printf '%s\n' "$1/$f" ;; esac; done; }

# config.toml and the files that it imports.
runtime_configs() {
  {
    echo /etc/containerd/config.toml
    echo '/etc/containerd/conf.d/*.toml'
    toml_line 2>/dev/null </etc/containerd/config.toml | toml_values imports | from /etc/containerd
  } 2>/dev/null | while IFS='' read -r pattern; do
    (IFS='' && for f in $pattern; do [ ! -f "$f" ] || printf '%s\n' "$f"; done)
  done | sort -u
}

# certs_dirs SETTINGS: where containerd looks for a folder for each registry.
certs_dirs() {
  folders=$(printf '%s\n' "$1" | toml_values config_path | tr ':' '\n' | grep '^/[^/]*/.')
  if [ -z "$folders" ] && [ -d /etc/docker/certs.d ]; then
    # Its default from version 2 on.
    case $(containerd --version 2>/dev/null) in *' v'[2-9].* | *' '[2-9].[0-9]*.*) folders=/etc/docker/certs.d ;; esac
  fi
  printf '%s\n' /etc/containerd/certs.d "$folders" | grep . | sort -u
}

# Prints `file PATH` for the files of registries, and `registry HOST[:PORT]` for those that this host pulls from or
# through; of some words it can't tell, and prints them, too.
registries() {
  settings=$(runtime_configs | while IFS= read -r f; do toml_line <"$f" && echo; done)
  printf '%s\n' "$settings" | toml_values 'ca_file|cert_file|key_file' | grep '^/' | sed 's/^/file /'
  {
    printf '%s\n' "$settings" | toml_values 'endpoint|sandbox|sandbox_image'
    printf '%s\n' "$settings" | grep -oE "(mirrors|configs|auths)\.(\"[^\"]*\"|'[^']*')" | sed 's/^[a-z]*\.//' | unquoted
    grep -ohiE 'https?_proxy=[^" ]*' /etc/systemd/system/containerd.service.d/*.conf | sed 's/^[^=]*=//'
    for f in "$1/config.json" /.docker/config.json; do
      ! grep -q '"auths"' "$f" || tr -d ' \t\r\n' <"$f" | grep -oE '"[^"]*[.:][^"]*":\{' | cut -d '"' -f 2
    done
    ctr -n k8s.io images ls -q | grep /
  } 2>/dev/null | authorities
  certs_dirs "$settings" | while IFS= read -r folder; do
    [ -d "$folder" ] || continue
    find -L "$folder" -maxdepth 3 \( -type f -o -type d \) 2>/dev/null | sed 's/^/file /'
    for one in "$folder"/*; do
      [ -d "$one" ] || continue
      printf '%s\n' "${one##*/}" | sed 's/_\([0-9][0-9]*\)_$/:\1/' | authorities
      [ -f "$one/hosts.toml" ] || continue
      line=$(toml_line <"$one/hosts.toml")
      # `client` has lists in lists: every string that names a file counts. A relative one is taken as containerd does.
      printf '%s\n' "$line" | toml_words | unquoted | from "$one" | while IFS= read -r f; do
        [ ! -f "$f" ] || printf 'file %s\n' "$f"
      done
      {
        printf '%s\n' "$line" | toml_values server
        printf '%s\n' "$line" | grep -oE "host *\. *(\"[^\"]*\"|'[^']*')" | sed 's/^host *\. *//' | unquoted
      } | authorities
    done
  done
}
# Of addresses and names of images the host and port, without a login.
authorities() { sed -e 's#^[a-z0-9]*://##' -e 's#^[^/]*@##' -e 's#/.*##' -e 's/^/registry /' | sort -u; }

# The CAs that somebody has added to those of the system.
added_cas() {
  {
    find -L /usr/local/share/ca-certificates -type f -name '*.crt'
    find -L /etc/pki/ca-trust/source/anchors /etc/pki/trust/anchors -maxdepth 1 -type f
    find /etc/pki/ca-trust/source -maxdepth 1 -type f ! -name README
    grep -v -e '^[#!]' -e '^mozilla/' -e '^$' /etc/ca-certificates.conf | sed 's#^#/usr/share/ca-certificates/#'
  } 2>/dev/null
}

has_private_key() {
  case $1 in *.p12 | *.pfx | *.jks | *.keytab) return 0 ;; esac
  grep -q -e '-----BEGIN [A-Z ]*PRIVATE KEY' -e client-key-data "$1" 2>/dev/null
}

# Where Kubespray has told a program to ask the cluster's DNS.
dns_clients() {
  # Up to v2.23 it wrote resolved.conf itself.
  if [ -f /etc/systemd/resolved.conf.d/kubespray.conf ] ||
    [ "$(grep -scE '^(DNS=.|Domains=.*svc\.|Cache=no-negative)' /etc/systemd/resolved.conf)" = 3 ]; then echo systemd-resolved; fi
  ! grep -qs '^\[global-dns' /etc/NetworkManager/conf.d/dns.conf || echo NetworkManager
  ! grep -qs '^# Ansible entries BEGIN' /etc/dhcp/dhclient.conf || echo dhclient
}

# site BIN ROOT: with the folder of the kubelet's program, and that of its data. Prints `site PATH` for what a new node
# gets as it is, `stays PATH|WHY`, `trusted PATH`, `registry HOST[:PORT]` and `dns-client PROGRAM`.
site() (
  PATH=$1:$PATH
  found=$(registries "$2")
  printf '%s\n' "$found" | grep '^registry .'
  # Of these a new host has none by the same path, as it has of the bundle of CAs and of the kubelet's keys.
  printf '%s\n' "$found" | sed -n 's/^file //p' | while IFS= read -r f; do
    case $f in /run/* | /var/run/* | /etc/ssl/etcd/*) printf "stays %s|a registry's file in a directory that is not copied\n" "$f" ;; esac
  done
  dns_clients | sed 's/^/dns-client /'
  cas=$(added_cas | while IFS= read -r f; do
    if has_private_key "$f"; then printf 'stays %s|a private key\n' "$f"; else printf 'ca %s\n' "$f"; fi
  done)
  printf '%s\n' "$cas" | grep '^stays '
  cas=$(printf '%s\n' "$cas" | sed -n 's/^ca //p')
  [ -z "$cas" ] || printf '%s\n' "$cas" | trusts | sed 's/^/trusted /'
  files=$({
    printf '%s\n' "$found" | sed -n 's/^file //p'
    printf '%s\n' "$cas" /etc/NetworkManager/conf.d/calico.conf /etc/NetworkManager/conf.d/k8s.conf /.docker/config.json
    for tool in calicoctl calicoctl.sh helm cilium; do
      # /usr/bin is the packages' folder, and a link leads into somebody's installation.
      for f in "$1/$tool" /usr/local/bin/"$tool"; do
        case $f in /usr/bin/*) ;; *) [ -L "$f" ] || echo "$f" ;; esac
      done
    done
  } | with_links)
  printf '%s\n' "$files" | sed -n 's/^./lend &/p' | with_closed_parents | sed 's/^lend /site /'
)

# shellcheck shell=sh
# The record of what a node was given, by which it is taken away again. Each entry is made before the change, and once.
#   new       paths that were not there
#   saved     files and links that were there; their copies are in copies/
#   written/  for each of these, a checksum of what kubegraft left there
#   folders   `OWNER MODE PATH` of folders that were there
#   hosts     lines of /etc/hosts, `+LINE` added and `-LINE` removed, in this order; hosts.old is the file as it was
#   changed   paths whose programs have not yet been told of the change
record=/var/lib/kubegraft/brought

open_record() {
  mkdir -p "$record"
  chmod 700 "$record"
  touch "$record/new" "$record/saved" "$record/folders" "$record/hosts"
}
changed() { printf '%s\n' "$1" >>"$record/changed"; }
was_saved() { grep -qxF -e "$1" "$record/saved"; }

# remember PATH
remember() {
  changed "$1"
  [ ! -f "$record/written$1" ] || rm "$record/written$1"
  if grep -qxF -e "$1" "$record/new" "$record/saved"; then return; fi
  if [ -L "$1" ] || [ -f "$1" ]; then
    mkdir -p "$record/copies${1%/*}"
    rm -f "$record/copies$1"
    cp -pP "$1" "$record/copies$1"
    [ -L "$1" ] || sync "$record/copies$1" 2>/dev/null || sync
    printf '%s\n' "$1" >>"$record/saved"
  elif [ -d "$1" ]; then
    cut -d ' ' -f 3- "$record/folders" | grep -qxF -e "$1" || stat -c '%u:%g %a %n' "$1" >>"$record/folders"
  else
    path=$1
    while [ -n "$path" ] && [ ! -e "$path" ]; do
      printf '%s\n' "$path" >>"$record/new"
      path=${path%/*}
    done
  fi
}

checksum() { if [ -L "$1" ]; then readlink "$1"; else cksum <"$1"; fi; }

# After the changed files are written.
remember_written() {
  grep -xF -f "$record/changed" "$record/saved" | while IFS= read -r f; do
    [ -L "$f" ] || [ -f "$f" ] || continue
    mkdir -p "$record/written${f%/*}"
    checksum "$f" >"$record/written$f"
  done
}
changed_by_others() {
  [ -s "$record/written$1" ] && { [ -L "$1" ] || [ -f "$1" ]; } && [ "$(checksum "$1")" != "$(cat "$record/written$1")" ]
}

# remember_hosts CHANGE...
remember_hosts() {
  if [ ! -s "$record/hosts" ] && [ -f /etc/hosts ]; then cat /etc/hosts >"$record/hosts.old"; fi
  printf '%s\n' "$@" >>"$record/hosts"
}

close_record() { sync "$record/new" "$record/saved" "$record/folders" "$record/hosts" "$record" 2>/dev/null || sync; }

. ../step/lock-files.sh
relabel() { if command -v restorecon >/dev/null 2>&1; then restorecon -F "$1"; fi; }
# rewrite FILE: gives it the text on standard input, whole or not at all. The caller locks before it reads FILE.
rewrite() (
  part=${1%/*}/.kubegraft.${1##*/}
  cp -p "$1" "$part"
  cat >"$part"
  mv -f "$part" "$1"
  relabel "$1"
)
drop() { if [ -f "$1" ] || [ -L "$1" ]; then changed "$1" && rm -f "$1"; fi; }

restore_files() (
  lock_files
  sort -ru "$record/new" | while IFS= read -r f; do
    # What others have put into a folder stays, and the folder with it.
    if [ -d "$f" ] && [ ! -L "$f" ]; then rmdir "$f" 2>/dev/null || :; else drop "$f"; fi
  done
  while IFS= read -r f; do
    # Another program has taken the file over since.
    if [ "$f" = /etc/resolv.conf ] && [ -L "$f" ]; then continue; fi
    # The saved copy may be years older than what somebody has put there since.
    if changed_by_others "$f"; then continue; fi
    # The cleaning that deletes the record was cut off.
    [ -f "$record/copies$f" ] || [ -L "$record/copies$f" ] || continue
    changed "$f"
    mkdir -p "${f%/*}/"
    part=${f%/*}/.kubegraft.${f##*/}
    rm -f "$part"
    cp -pP "$record/copies$f" "$part"
    # mv would put it into a folder that a link leads to.
    [ ! -L "$f" ] || rm -f "$f"
    mv -f "$part" "$f"
    relabel "$f"
  done <"$record/saved"
  while read -r owner mode f; do
    if [ -d "$f" ]; then chown "$owner" "$f" && chmod "$mode" "$f"; fi
  done <"$record/folders"
)

# Lines that others have written since stay.
restore_hosts() (
  lock_files
  [ -s "$record/hosts" ] && [ -f /etc/hosts ] || return 0
  text=$(sed '1!G;h;$!d' "$record/hosts" | {
    text=$(cat /etc/hosts)
    while IFS= read -r change; do
      text=$(printf '%s\n' "$text" | grep -vxF -e "${change#?}" || :)
      case $change in -*) text=$(printf '%s\n' "$text" "${change#?}") ;; esac
    done
    printf '%s\n' "$text"
  })
  if [ -f "$record/hosts.old" ] && [ "$(printf '%s\n' "$text" | grep . | sort)" = "$(grep . "$record/hosts.old" | sort)" ]; then
    rewrite /etc/hosts <"$record/hosts.old"
  else
    printf '%s\n' "$text" | rewrite /etc/hosts
  fi
)

# What Kubespray writes, whether it did so here or on the donor. Some of the names are common: the content tells.
drop_kubesprays() (
  lock_files
  drop /etc/systemd/resolved.conf.d/kubespray.conf
  f=/etc/systemd/resolved.conf
  if [ "$(grep -scE '^(DNS=.|Domains=.*svc\.|Cache=no-negative)' $f)" = 3 ]; then
    # The site's own servers stood in FallbackDNS, and stay there.
    changed $f
    sed -e '/^DNS=/d' -e '/^Domains=/s/[^ =]*svc\.[^ ]* *//g' $f | rewrite $f
  fi
  drop /etc/dhcp/dhclient-exit-hooks.d/zdnsupdate
  drop /etc/dhcp/dhclient.d/zdnsupdate.sh
  for f in /etc/dhcp/dhclient.conf /etc/dhclient.conf; do
    grep -qs '^# Ansible entries END' "$f" || continue
    sed '/^# Ansible entries BEGIN/,/^# Ansible entries END/d' "$f" | rewrite "$f"
  done
  for f in /etc/NetworkManager/conf.d/calico.conf /etc/NetworkManager/conf.d/k8s.conf; do
    if ! was_saved "$f" && grep -qsE '^unmanaged-devices\+?=interface-name:(cali\*|kube-ipvs0)' "$f"; then drop "$f"; fi
  done
  # Kubespray adds its sections to a file that is there.
  f=/etc/NetworkManager/conf.d/dns.conf
  if grep -qs '^searches *=.*svc\.' "$f" || { ! was_saved "$f" && grep -qs '^options *= *ndots:.*,timeout:.*,attempts:' "$f"; }; then
    changed "$f"
    rest=$(sed -e '/^\[/h' -e 'G;/\n\[global-dns/d' -e 's/\n.*//' "$f")
    if [ -n "$rest" ]; then printf '%s\n' "$rest" | rewrite "$f"; else rm -f "$f"; fi
  fi
  if [ -e /etc/systemd/system/k8s-certs-renew.timer ]; then systemctl disable --now k8s-certs-renew.timer; fi
  for f in /etc/systemd/system/k8s-certs-renew.timer /etc/systemd/system/k8s-certs-renew.service \
    /usr/local/bin/k8s-certs-renew.sh /opt/bin/k8s-certs-renew.sh; do drop "$f"; done
  if [ ! -e /etc/etcd.env ]; then
    for f in /usr/local/share/ca-certificates/etcd-ca.crt /etc/pki/ca-trust/source/anchors/etcd-ca.crt \
      /etc/pki/trust/anchors/etcd-ca.pem; do drop "$f"; done
  fi
)

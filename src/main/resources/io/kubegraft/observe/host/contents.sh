# shellcheck shell=sh
# What a site has put on this host, for a comparison with its siblings. Changes nothing. Of a file
# only its name and a checksum are printed. packages.sh stands before this text, and the calls after it.
cd / || exit 1

# Files that say nothing of a site, one extended regular expression on each line.
no_sites() {
  # Backups, locks and hidden files.
  printf '%s\n' '[~-]$' '/\.[^/]*$' \
    '\.(bak|backup|old|orig|new|save|tmp|swp|removed|distrib|pyc|log|pid|lock|cache|[0-9]{8}[^/]*)$' \
    '\.(dpkg-|ucf-|rpmnew|rpmsave|rpmorig|kubegraft|bak[._-]|backup[._-])[^/]*$'
  # The host's own identity, accounts, disks and network.
  printf '%s\n' '^etc/(machine-(id|info)|hostname|hostid|hosts|mailname|resolv\.conf|adjtime|timezone)$' \
    '^etc/(passwd|shadow|group|gshadow|sub[ug]id|fstab|crypttab|blkid\.tab|aliases\.db)$' \
    '^etc/(ssh/ssh_host_|iscsi/(initiatorname|nodes/|send_targets/)|nvme/host|multipath/(wwids|bindings))' \
    '^etc/(netplan/|network/interfaces|sysconfig/network-scripts/|NetworkManager/system-connections/)' \
    '^etc/(systemd/network/|udev/rules\.d/70-persistent-|lvm/(archive|backup|cache|devices)/|mdadm)' \
    '^etc/(pki/(entitlement|consumer|product)/|insights-client/|cloud/|ssl/private/ssl-cert-snakeoil)'
  # What programs make of other files.
  printf '%s\n' '^etc/(ssl/certs/(ca-certificates\.crt|java/|ssl-cert-snakeoil)|pki/ca-trust/extracted/)' \
    '^etc/(selinux/[^/]*/|apparmor\.d/(local|tunables|cache)/|xml/|sgml/|console-setup/|udev/hwdb\.bin)' \
    '^etc/(bash_completion\.d/|systemd/system/snap[.-]|udev/rules\.d/70-snap|systemd/system\.control/)' \
    '^etc/(apt/apt\.conf\.d/01autoremove-kernels|systemd/logind\.conf\.d/99-kubelet\.conf)$'
  # What kubeadm, the pod network and kubegraft's own steps write, or follows from the host's roles.
  printf '%s\n' '^etc/kubernetes/((ssl|pki|manifests|addons|tmp|patches|tokens)/|kubeadm|.*\.yml$)' \
    '^etc/kubernetes/((super-)?admin|(bootstrap-)?kubelet|controller-manager|scheduler)\.conf' \
    '^etc/(cni/net\.d|calico|ssl/etcd|haproxy|keepalived)/' '^opt/cni/' \
    '/(etcd(ctl|utl|-events)?(\.env|\.service|\.sh|-ca\.crt|-scripts/.*)?|kubectl|k8s-certs-renew\.[a-z]*)$' \
    '/(90-kubegraft\.conf|kubespray\.conf|zdnsupdate|NetworkManager/conf\.d/dns\.conf)$'
}

# Lines `PACKAGE PATH`, of the folders that are searched. /bin and /usr/bin are one folder on most hosts.
owners() {
  {
    if has_dpkg; then
      grep -HE '^(/usr)?/(etc|opt|local|s?bin|lib/systemd/system)/' var/lib/dpkg/info/*.list |
        sed 's,^var/lib/dpkg/info/\([^:]*\)[^/]*\.list:,\1 ,'
      # Configuration that packages install by ucf.
      tr -s ' ' <var/lib/ucf/registry
    fi
    if has_rpm; then
      rpm -qa --nodigest --nosignature --qf '[%{=NAME} %{FILENAMES}\n]' |
        grep -E '^[^ ]* (/usr)?/(etc|opt|local|s?bin|lib/systemd/system)/'
    fi
  } 2>/dev/null | sed -e 's, /\(s*bin\)/, /usr/\1/,' -e 's, /lib/, /usr/lib/,' -e 's, /, ,'
}

# Other people's programs bring thousands of files: their upper folders are enough to name them.
found() {
  newline='
'
  set -- -type f ! -path "*$newline*"
  {
    find etc -xdev "$@"
    find opt/ -xdev -maxdepth 3 "$@"
    find usr/local/bin usr/local/sbin usr/local/etc usr/local/share/ca-certificates -xdev -maxdepth 3 "$@"
    # Without a database of packages every program would be the site's.
    [ -z "$owned" ] || find usr/bin usr/sbin usr/lib/systemd/system -maxdepth 2 "$@"
  } 2>/dev/null | grep -vE "$(no_sites)"
}

# on LINES COMMAND…: the command with these lines as its last arguments
on() {
  [ -n "$1" ] || return 0
  printf '%s\n' "$1" | tr '\n' '\0' | (shift && xargs -0 "$@" 2>/dev/null)
}

# files -e NAME…: those that no package owns, and which of them have one of the host's names in them
files() {
  # What is owned stands there twice, so only the others are unique.
  unowned=$({ found; printf '%s\n' "$owned" "$owned" | cut -d ' ' -f 2-; } | sort | uniq -u)
  printf '%s\n' "$unowned" | sed 's,^,file /,'
  # shellcheck disable=SC2016
  small=$(on "$unowned" sh -c 'exec find "$@" -size -512' find)
  on "$small" cksum | sed 's,^\([0-9]*\) [0-9]* ,sum \1 /,'
  on "$small" grep -l -e 'PRIVATE KEY' -e 'client-key-data:' | sed 's,^,key /,'
  on "$small" grep -lwF "$@" | sed 's,^,own /,'
}

# contents -e NAME…: everything
contents() {
  owned=$(owners)
  files "$@"
  printf '%s\n' "$owned" | sed -n -e 's,^\([^ ]*\) usr/lib/systemd/system/\([^/]*\)$,owner \1 \2,p' \
    -e 's,^\([^ ]*\) usr/s*bin/\(mount\.[^/]*\)$,owner \1 \2,p'
  without_files
}

without_files() {
  for file in etc/sysctl.d/*.conf etc/sysctl.conf; do
    [ -L "$file" ] || set -- "$@" "$file"
  done
  # Some settings are keys.
  grep -HE '^[[:space:]]*-?[a-z]' "$@" 2>/dev/null | grep -vE '(secret|_key)[[:space:]]*=' | sed 's,^,setting /,'
  grep -H '^[a-z]' etc/modules etc/modules-load.d/*.conf 2>/dev/null | while IFS=': ' read -r file module _; do
    case $module in *-*) module=$(echo "$module" | tr - _) ;; esac
    if [ -d "sys/module/$module" ]; then printf 'module /%s %s\n' "$file" "$module"; fi
  done
  for link in etc/systemd/system/*.wants/* etc/systemd/system/*.requires/*; do
    [ ! -L "$link" ] || printf 'unit %s\n' "${link##*/}"
  done
  for file in sbin/mount.* usr/sbin/mount.* usr/bin/mount.* usr/local/sbin/mount.*; do
    if [ -e "$file" ]; then printf 'helper %s\n' "${file##*/}"; fi
  done
  sed -e 's/#.*//' -e 's/^/hosts /' etc/hosts
  echo
}

# absent PATH…: those that aren't there, whoever would own them
absent() {
  for file; do
    [ -e ".$file" ] || [ -L ".$file" ] || printf 'absent %s\n' "$file"
  done
}

# live PATH…: kernel settings as they are now
live() {
  [ $# -eq 0 ] || (cd proc/sys && grep -H '' "$@") 2>/dev/null | sed 's/^/live /'
}

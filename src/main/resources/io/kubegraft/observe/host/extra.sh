# shellcheck shell=sh
# A file or folder that the inventory names. After reads.sh and site.sh.

# Whether it tells this machine, its disks or its network cards from those of others, mostly without its name. Two hosts
# with one iSCSI or NVMe name are given each other's volumes.
of_this_machine() {
  case $1 in
    /etc/iscsi/initiatorname* | /etc/iscsi/nodes/* | /etc/iscsi/send_targets/* | /etc/nvme/host* | /etc/hostid) ;;
    /etc/multipath/wwids | /etc/multipath/bindings | /etc/multipath/prkeys | /etc/crypttab | /etc/mdadm.conf) ;;
    /etc/mdadm/mdadm.conf | /etc/lvm/archive/* | /etc/lvm/backup/* | /etc/lvm/devices/* | /etc/zfs/zpool.cache) ;;
    /etc/sysconfig/network-scripts/ifcfg-* | /etc/sysconfig/network/ifcfg-* | /etc/udev/rules.d/70-persistent-*) ;;
    /etc/pki/consumer/* | /etc/pki/entitlement/*) ;;
    *) each_hosts_own "$1" ;;
  esac
}

# A key in DER has no words in it.
is_binary_key() { case $1 in *.key | *.pk8) ! grep -q 'PUBLIC KEY' "$1" ;; *) false ;; esac; }

# extra PATH: prints `extra PATH`, then `trouble WHY`, or the lines of `described`, `stays PATH|WHY` and `names-host`.
extra() (
  printf 'extra %s\n' "$1"
  trouble() { echo "trouble $1" && exit; }
  [ -e "$1" ] || trouble 'is not there'
  links=$(way "$1")
  real=$(printf '%s\n' "$links" | tail -n 1)
  case $real in /*/*) ;; *) [ "$real" = "$1" ] || trouble "leads to $real" ;; esac
  if of_this_machine "$1" || of_this_machine "$real"; then trouble 'belongs to this host alone'; fi
  [ -f "$real" ] || [ -d "$real" ] || trouble 'is neither a file nor a folder'
  all=$(find "$real" \( -type f -o -type d -o -type l \) 2>/dev/null | head -n 1001)
  [ "$(printf '%s\n' "$all" | wc -l)" -le 1000 ] || trouble 'has more than 1000 files'
  [ -z "$(find "$real" -name '*[[:cntrl:]|\\]*')" ] || trouble 'has a file whose name has a backslash, a | or a control character'

  own=$(selves | grep . | sort -u)
  # Programs have the words of keys and short names in them: only smaller files are searched.
  large=$(find "$real" -type f -size +2048)
  names_host() { printf '%s\n' "$own" | grep -qwF -f - "$1"; }
  is_small_file() { [ -f "$1" ] && [ ! -L "$1" ] && case "$nl$large$nl" in *"$nl$1$nl"*) false ;; esac; }
  nl='
'
  if [ -f "$real" ]; then
    # The inventory asks for this very file.
    lent="lend $real"
    if is_small_file "$real" && names_host "$real"; then echo names-host; fi
  else
    lent=$(printf '%s\n' "$all" | while IFS= read -r f; do
      if of_this_machine "$f"; then
        printf 'stays %s|every host has its own\n' "$f"
      elif is_small_file "$f" && { has_private_key "$f" || is_binary_key "$f"; }; then
        printf 'stays %s|a private key\n' "$f"
      elif is_small_file "$f" && names_host "$f"; then
        printf 'stays %s|it names this host\n' "$f"
      elif printf '%s\n' "${f#"$real"}" | grep -qwF -e "$own"; then
        # A certificate has its host's name only in base64, but is often called after it.
        printf 'stays %s|it is named after this host\n' "$f"
      else
        printf 'lend %s\n' "$f"
      fi
    done)
  fi
  printf '%s\n' "$lent" | grep '^stays '
  {
    printf '%s\n' "$links" | while IFS= read -r f; do each_hosts_own "$f" || printf 'lend %s\n' "$f"; done
    printf '%s\n' "$lent" | grep '^lend '
  } | with_closed_parents | sed 's/^lend //' | described
)

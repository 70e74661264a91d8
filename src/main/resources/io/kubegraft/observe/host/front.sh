# shellcheck shell=sh
# Which of haproxy, keepalived and kube-vip run on this host. Their files are for FrontProbe.
# A program of the host that a package manager installed.
package_of() {
  path=$(command -v "$1") && path=$(readlink -f "$path") || return 0
  if command -v dpkg-query >/dev/null 2>&1; then
    dpkg-query -S "$path" 2>/dev/null | sed -n "s/: .*//; s/^/frontpackage $1 /p"
  elif command -v rpm >/dev/null 2>&1; then
    rpm -qf --qf "frontpackage $1 %{NAME}\n" "$path" 2>/dev/null | grep '^frontpackage '
  fi
}
# A virtual address may be known as the API's only by a name in DNS.
api_names() {
  sed -n 's|^ *server: *"\{0,1\}https://\([A-Za-z0-9][A-Za-z0-9.-]*\).*|\1|p' \
    /etc/kubernetes/admin.conf /etc/kubernetes/kubelet.conf 2>/dev/null | grep '[A-Za-z]' | sort -u | while read -r name; do
    timeout 5 getent ahosts "$name" | sed -n "s/ *STREAM.*//p" | sed "s/^/apiname $name /"
  done
}
front() (
  moves=
  for program in haproxy keepalived; do
    [ -d /etc/$program ] || [ -d /etc/kubekey/$program ] || continue
    if [ "$(systemctl is-active $program.service 2>/dev/null)" = active ]; then
      package_of $program
      if [ $program = keepalived ] && keepalived -v 2>&1 | grep -q '^Keepalived v1\.'; then echo 'frontold keepalived'; fi
    elif [ $program = keepalived ] && systemctl is-active --quiet kubegraft-virtual-ip.timer 2>/dev/null; then
      # A run that was killed has stopped it, and that timer starts it again.
      package_of $program
    elif [ ! -e /etc/kubernetes/manifests/$program.yaml ] && [ ! -e /etc/kubernetes/manifests/$program.yml ]; then
      continue
    fi
    echo "front $program"
    [ $program = haproxy ] || moves=yes
  done
  for f in /etc/kubernetes/manifests/kube-vip.yaml /etc/kubernetes/manifests/kube-vip.yml; do
    [ -r "$f" ] || continue
    echo 'front kube-vip'
    moves=yes
    sed -n '/name: *"\{0,1\}\(vip_\)\{0,1\}address"\{0,1\} *$/{n;s/^ *value: */virtual /p;}' "$f" | tr -d "\"'"
  done
  [ -z "$moves" ] || api_names
)
front

# How this host's kubelet is started, and what another one would find here. Prints one fact a line.
set -u
pid=$(unit_process kubelet)
program=$(kubelet_program)
echo "program $program"
echo "$program" | owners | sed -n 's/^owns \([^ ]*\) .*/owner \1/p' | head -n 1
own=$(readlink -f "${program%/*}/kubeadm")
for f in /usr/local/sbin /usr/local/bin /opt/bin /usr/bin; do
  [ ! -x "$f/kubeadm" ] || [ "$(readlink -f "$f/kubeadm")" = "$own" ] || echo "other-kubeadm $f/kubeadm"
done
# kubeadm 1.35, or an interrupted upgrade, may have removed a flag from its file: the next kubelet will not have it.
settings() {
  systemctl cat kubelet.service 2>/dev/null
  systemctl cat kubelet.service 2>/dev/null | sed -n 's/^EnvironmentFile=-\{0,1\}//p' | while read -r f; do cat "$f" 2>/dev/null; done
}
obsolete='--pod-infra-container-image --container-runtime=remote' gone=''
for flag in $obsolete; do settings | grep -q -e "^[^#]*$flag" || gone="$gone/^$flag/d;"; done
if [ "${pid:-0}" != 0 ]; then
  tr '\n\000' ' \n' <"/proc/$pid/cmdline" | sed -n -e "$gone" -e '2,$s/^/argument /p'
fi
config=$(tr '\n\000' ' \n' <"/proc/${pid:-0}/cmdline" 2>/dev/null | sed -n 's/^--config=//p' | tail -n 1)
[ ! -r "$config" ] || echo "config $(base64 <"$config" | tr -d '\n')"
case $(stat -f -c %T /sys/fs/cgroup 2>/dev/null) in
  cgroup2fs) echo 'cgroup 2' ;;
  tmpfs) echo 'cgroup 1' ;;
esac
echo "free $(df -kP /var/lib | sed -n '2s/^[^ ]* *[0-9]* *[0-9]* *\([0-9]*\).*/\1/p')"
echo "glibc $(getconf GNU_LIBC_VERSION 2>/dev/null | sed 's/^glibc //')"
for f in /var/lib/kubelet/kubeadm-flags.env /etc/kubernetes/kubelet.env /etc/default/kubelet /etc/sysconfig/kubelet; do
  for flag in $obsolete; do
    grep -q -s -e "$flag" "/proc/${pid:-0}/cmdline" && grep -q -s -e "^[^#]*$flag" "$f" && echo "obsolete-flags $f" && break
  done
done
owner() { readlink -f "$1" | owners | sed -n 's/^owns \([^ ]*\) .*/\1/p' | head -n 1; }
program=$(containerd_program)
if [ -x "$program" ]; then
  echo "containerd $(ctr --timeout 5s version 2>/dev/null | sed -n '/^Server:/,$s/^ *Version: *v\{0,1\}\([0-9.]*\).*/\1/p') $(owner "$program")"
fi
program=$(runc_program)
[ ! -x "$program" ] || echo "runc $(runc_version "$program") $(owner "$program")"
echo end

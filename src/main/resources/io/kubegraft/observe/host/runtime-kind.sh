# shellcheck shell=sh
# Where this host has its kubelet, kubeadm, containerd and runc. Each prints the program, or nothing.
unit_program() {
  systemctl cat "$1" 2>/dev/null | sed -n 's/^ExecStart=[-@:+!]*\(\/[^ ]*\).*/\1/p' | tail -n 1
}
kubelet_program() { unit_program kubelet.service; }
# The one that belongs to the kubelet: an older one may come first in PATH.
kubeadm_program() {
  beside=$(kubelet_program)
  if [ -x "${beside%/*}/kubeadm" ]; then echo "${beside%/*}/kubeadm"; else echo kubeadm; fi
}
containerd_program() { unit_program containerd.service; }
ctr_program() {
  beside=$(containerd_program)
  if [ -x "${beside%/*}/ctr" ]; then echo "${beside%/*}/ctr"; else command -v ctr || echo ctr; fi
}
containerd_config() {
  named=$(systemctl cat containerd.service 2>/dev/null | sed -n 's/^ExecStart=.* \(--config\|-c\)[ =]\(\/[^ ]*\).*/\2/p' | tail -n 1)
  echo "${named:-/etc/containerd/config.toml}"
}
runc_program() {
  named=$(sed -n 's/^ *[Bb]inaryName *= *["'\'']\(\/[^"'\'']*\/runc\)["'\''].*/\1/p' "$(containerd_config)" 2>/dev/null | head -n 1)
  # containerd looks in systemd's PATH.
  echo "${named:-$(PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:$PATH command -v runc)}"
}
runc_version() { "$1" --version 2>/dev/null | sed -n 's/^runc version //p'; }

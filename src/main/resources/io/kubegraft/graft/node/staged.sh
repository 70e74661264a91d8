# shellcheck shell=sh
# What `--stage` keeps on a host: $mark says how far it is, and $files lists the paths that the host did not have before.
: "${mark?}" "${files?}"
set -eu
# Is there if the host had a containerd of its own.
had=$mark-had-containerd
# Of containerd's files, when take_away first began.
sums=$mark-runtime

# put_mark VERSION begun|complete
put_mark() {
  mkdir -p "${mark%/*}"
  echo "$1 $(date -u +%Y-%m-%dT%H:%M:%SZ) $2" >"$mark.part"
  mv -f "$mark.part" "$mark"
}

# remember PATH…
remember() {
  if [ ! -e "$files" ] && systemctl cat containerd.service >/dev/null 2>&1; then touch "$had"; fi
  for f; do [ -e "$f" ] || [ -L "$f" ] || printf '%s\n' "$f"; done >>"$files"
  sync "$files" 2>/dev/null || sync
}

# drop PATH…: containerd would take a registry's empty folder instead of _default.
drop() {
  for f; do
    [ -d "$f" ] || rm -f "$f"
    case $f in */certs.d/*/*) rmdir "${f%/*}" 2>/dev/null || : ;; esac
  done
}

runtime_files() {
  find /etc/containerd /etc/systemd/system/containerd.service* /usr/bin/containerd /usr/local/bin/containerd -type f \
    -exec cksum {} + 2>/dev/null | sort
}

# Of a host that never joined. A containerd that the host had before stays, and so does one that somebody else uses by now.
take_away() {
  [ -e "$sums" ] || runtime_files >"$sums"
  # A package has started it.
  systemctl disable --now kubelet.service 2>/dev/null || :
  if [ ! -e "$had" ] && systemctl start containerd.service 2>/dev/null; then
    ctr -n k8s.io images ls -q | xargs -r ctr -n k8s.io images rm --sync >/dev/null
    if ! ctr namespaces ls -q | grep -qvx k8s.io; then systemctl disable --now containerd.service 2>/dev/null; fi
  fi
  stays='^$'
  if systemctl is-active --quiet containerd.service crio.service && [ ! -e "$had" ]; then
    stays='containerd|crio|/(ctr|runc|crun|conmon|pinns)$'
    echo 'the container runtime stays: others may use it'
  fi
  grep -vE "$stays" "$files" | while IFS= read -r f; do drop "$f"; done
}

reload() {
  systemctl daemon-reload
  [ "$(runtime_files)" = "$(cat "$sums")" ] || ! systemctl is-active --quiet containerd || systemctl restart containerd
}

# shellcheck shell=sh
# Keeps the packages "$@" at their versions. The caller gives `with_proxy`.
hold() {
  if command -v apt-mark >/dev/null 2>&1; then
    apt-mark hold "$@" >/dev/null
    return
  fi
  manager=yum plugin=yum-plugin-versionlock
  if command -v dnf >/dev/null 2>&1; then manager=dnf plugin='dnf-command(versionlock)'; fi
  # Before dnf 5 the command is a package of its own.
  $manager -q versionlock list >/dev/null 2>&1 || $manager install -y -q "$plugin" >&2 || return
  $manager -q versionlock add "$@"
}
with_proxy hold "$@"

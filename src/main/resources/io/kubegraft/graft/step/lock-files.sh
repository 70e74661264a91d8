# shellcheck shell=sh
# lock_files: until this shell or subshell ends, other callers wait. After --break-lock, two runs can work on one host.
# The caller starts no daemon, which would keep the lock, and does not read from the connection, which may hang.
# The lock is on root's home folder: that leaves no file, and other users can't open it. Without flock there is no lock.
lock_files() {
  [ -z "${files_locked:-}" ] || return 0
  command -v flock >/dev/null || return 0
  files_locked=yes
  if [ -r ~root ]; then exec 9<~root; else exec 9</; fi
  flock 9 || exit
}

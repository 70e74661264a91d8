# shellcheck shell=sh
# lock_files: until this shell or subshell ends, no other script replaces a file here. After --break-lock, two runs can work on
# one host. The caller starts no daemon, which would keep the lock, and does not read from the connection, which may
# hang. The lock is on a folder, so it leaves no file. A host without util-linux's flock gets no lock.
lock_files() {
  [ -z "${files_locked:-}" ] || return 0
  files_locked=yes
  exec 9</etc
  flock 9 2>/dev/null || :
}

# shellcheck shell=sh
# Prints the number and name of a process that uses the package manager.
user() {
  [ -d "/proc/$1" ] || return 1
  read -r program <"/proc/$1/comm" && echo "$1 $program"
}
users() {
  for f in /var/lib/dpkg/lock-frontend /var/lib/dpkg/lock /var/lib/apt/lists/lock \
    /var/cache/apt/archives/lock; do
    [ -e "$f" ] || continue
    inode=$(stat -L -c %i "$f")
    while read -r _ _ _ _ pid place _; do
      case $place in *:"$inode") user "$pid" ;; esac
    done </proc/locks
  done
  for f in /run/zypp.pid /run/yum.pid /var/cache/dnf/*.pid /var/lib/dnf/*.pid; do
    [ -s "$f" ] && read -r pid <"$f" && user "$pid"
  done
}
users 2>/dev/null | head -n 1

# shellcheck shell=sh
# Prints the files of this host's haproxy or keepalived in the order in which they are read, each as `file BASE64 PATH`.
. ../host/processes.sh
: "${as_loaded?}" "${pattern?}"
export LC_ALL=C

show() {
  [ -f "$1" ] || return 0
  from=$1
  [ -z "$as_loaded" ] || [ ! -f "$1.kubegraft-loaded" ] || from=$1.kubegraft-loaded
  text=$(base64 <"$from") || exit 1
  printf 'file %s %s\n' "$(printf %s "$text" | tr -d '\n')" "$1"
}

# given PROGRAM USUAL: what its service was started with as -f, or else the usual file.
given() {
  pid=$(unit_process "$1")
  tr '\0' '\n' 2>/dev/null <"/proc/${pid:-none}/cmdline" |
    sed -n -e '/^-f$/{n;p;}' -e '/^--use-file$/{n;p;}' -e 's/^--use-file=//p' | grep '^/' || echo "$2"
}

# haproxy has no `include`: it takes several files and folders. Also prints the ports at which this host asks for the API.
haproxy_files() {
  sed -n 's/^ *server: *"\{0,1\}https:.*:\([0-9]\{1,\}\)"\{0,1\} *$/port \1/p' \
    /etc/kubernetes/admin.conf /etc/kubernetes/kubelet.conf 2>/dev/null
  if [ -f /etc/kubekey/haproxy/haproxy.cfg ]; then
    show /etc/kubekey/haproxy/haproxy.cfg
    return
  fi
  given haproxy /etc/haproxy/haproxy.cfg | while read -r path; do
    for f in "$path" "$path"/*.cfg; do show "$f"; done
  done
}

keepalived_file() { show "$(given keepalived /etc/keepalived/keepalived.conf | tail -n 1)"; }

# The files of an `include $pattern`. keepalived skips those that are executable.
included() {
  IFS=
  for f in $pattern; do [ -x "$f" ] || show "$f"; done
}

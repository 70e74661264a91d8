# shellcheck shell=sh disable=SC2030,SC2031
# Reads the files that systemd's EnvironmentFile= names. They are not shell: `$`, `;`, spaces and inner quotes are plain
# text there, so they must never be sourced or passed to eval.

# env_file FILE: prints NAME=VALUE for each assignment, without quotes and escapes. A line break inside quotes becomes a
# space, so that each assignment is one line.
env_file() (
  cr=$(printf '\r') state=''
  while IFS= read -r rest || [ -n "$rest" ]; do
    rest=${rest%"$cr"}
    if [ -z "$state" ]; then
      rest=${rest#"${rest%%[![:blank:]]*}"}
      case $rest in '#'* | ';'*) continue ;; *=*) ;; *) continue ;; esac
      name=${rest%%=*} value='' state=start
      name=${name%"${name##*[![:blank:]]}"}
      rest=${rest#*=}
    fi
    continued=''
    while [ -n "$rest" ]; do "env_file_$state"; done
    [ -z "$continued" ] || continue
    case $state in single | double) value="$value " && continue ;; esac
    env_file_print
    state=''
  done <"$1" || exit
  [ -z "$state" ] || env_file_print
)
# systemd ignores an invalid name, such as `export NAME`.
env_file_print() {
  case $name in '' | [0-9]* | *[!A-Za-z0-9_]*) ;; *) printf '%s=%s\n' "$name" "$value" ;; esac
}
# One function for each $state. Each moves the beginning of $rest to $value.
env_file_start() {
  rest=${rest#"${rest%%[![:blank:]]*}"}
  case $rest in
    \'*) state=single rest=${rest#?} ;;
    \"*) state=double rest=${rest#?} ;;
    *) state=plain ;;
  esac
}
env_file_plain() {
  case $rest in
    *\\*) value=$value${rest%%\\*} rest=${rest#*\\} && env_file_escape ;;
    *) value=$value${rest%"${rest##*[![:blank:]]}"} rest='' ;;
  esac
}
env_file_single() {
  value=$value${rest%%\'*}
  case $rest in *\'*) state=start rest=${rest#*\'} ;; *) rest='' ;; esac
}
env_file_double() {
  text=${rest%%[\"\\]*}
  value=$value$text rest=${rest#"$text"}
  case $rest in
    \"*) state=start rest=${rest#?} ;;
    \\ | \\[\"\\\`\$]*) rest=${rest#?} && env_file_escape ;;
    \\*) value=$value\\ rest=${rest#?} ;;
  esac
}
# After a backslash: the next character is plain text, or the value continues on the next line.
env_file_escape() {
  if [ -z "$rest" ]; then continued=yes; else value=$value${rest%"${rest#?}"} rest=${rest#?}; fi
}

# export_etcd_variables LINES: exports those of env_file's lines that etcd, etcdctl and the Go runtime read. Others could
# overwrite PATH or a variable of the calling script.
export_etcd_variables() {
  env_newline='
'
  set -- "$1$env_newline"
  while [ -n "$1" ]; do
    case $1 in ETCD* | GO*) export "${1%%"$env_newline"*}" ;; esac
    set -- "${1#*"$env_newline"}"
  done
}

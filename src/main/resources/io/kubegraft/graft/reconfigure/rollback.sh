# shellcheck shell=sh
# Saves a host's files before a change, and restores them unless the change is confirmed. The directory `pending` exists
# from before the first write until the confirmation or the rollback; the lock lets only one of those two happen.
: "${token?}"
. ../step/lock-files.sh
. ../../observe/host/processes.sh
state=/var/lib/kubegraft/reconfigure units=/etc/systemd/system unit=kubegraft-rollback

# arm SECONDS SCRIPT PATH…: the service runs SCRIPT when the timer expires, and at the next boot.
arm() {
  set -e
  lock_files
  [ ! -d "$state/pending" ] || { echo 'another change is still unconfirmed' >&2 && exit 1; }
  seconds=$1 new=$state/pending.new
  rm -rf "$new"
  mkdir -p "$new" "$units/multi-user.target.wants"
  chmod 700 "$state"
  printf '%s\n' "$2" >"$state/rollback.sh"
  echo "$token" >"$new/token"
  shift 2
  printf '%s\n' "$@" >"$new/paths"
  for file; do
    [ -f "$file" ] || continue
    mkdir -p "$new/files${file%/*}"
    case $file in /proc/*) cat "$file" >"$new/files$file" ;; *) cp -pL "$file" "$new/files$file" ;; esac
  done
  printf '%s\n' '[Unit]' 'Description=Roll back an unconfirmed kubegraft change' \
    'Before=containerd.service etcd.service kubelet.service' "RequiresMountsFor=$state" \
    '[Service]' 'Type=oneshot' "ExecStart=/bin/sh $state/rollback.sh" >"$units/$unit.service"
  printf '%s\n' '[Timer]' "OnActiveSec=$seconds" 'AccuracySec=1' >"$units/$unit.timer"
  ln -sf "$units/$unit.service" "$units/multi-user.target.wants/"
  systemctl restart "$unit.timer" 2>/dev/null || { systemctl daemon-reload && systemctl restart "$unit.timer"; }
  find "$new" "$state/rollback.sh" "$units/$unit.service" -exec sync {} + 2>/dev/null || sync
  mv "$new" "$state/pending"
  sync "$state" "$units" "$units/multi-user.target.wants" 2>/dev/null || sync
}

is_pending() { [ "$(cat "$state/pending/token" 2>/dev/null)" = "$token" ]; }

extend() {
  lock_files
  ! is_pending || systemctl restart "$unit.timer"
}

# disarm: `previous` keeps each file as it was before its latest change, for an operator.
disarm() {
  if [ -d "$state/pending" ]; then
    rm -rf "$state/finished"
    mv "$state/pending" "$state/finished" || exit
    sync "$state" 2>/dev/null || sync
    [ ! -d "$state/finished/files" ] || cp -a "$state/finished/files/." "$state/previous"
    rm -rf "$state/finished"
  fi
  systemctl --no-block stop "$unit.timer" 2>/dev/null
  rm -f "$units/$unit.service" "$units/$unit.timer" "$units/multi-user.target.wants/$unit.service"
}

confirm() {
  lock_files
  is_pending || { echo 'the rollback timer expired before the change was confirmed' >&2 && exit 1; }
  disarm
}

restore() {
  saved=$state/pending/files$1
  if [ ! -f "$saved" ]; then
    [ ! -e "$1" ] || : >"$state/pending/changed"
    rm -f "$1"
    case $1 in */hosts.toml) rmdir "${1%/*}" 2>/dev/null || : ;; esac
    return
  fi
  case $1 in /proc/*)
    [ ! -e "$1" ] || [ "$(cat "$1")" = "$(cat "$saved")" ] || cat "$saved" >"$1"
    return
    ;;
  esac
  ! cmp -s "$saved" "$1" || return 0
  : >"$state/pending/changed"
  mkdir -p "${1%/*}"
  real=$(readlink -f "$1")
  # The kubelet ignores a manifest whose name starts with a dot.
  copy=${real%/*}/.kubegraft-rollback
  cp -p "$saved" "$copy" && { sync "$copy" 2>/dev/null || sync; } && mv -f "$copy" "$real"
}

# roll_back COMMAND: restores the files, and runs the command if any had changed.
roll_back() {
  lock_files
  if [ -d "$state/pending" ]; then
    rm -f "$state/pending/token"
    failed=''
    while IFS= read -r file; do restore "$file" || failed=yes; done <"$state/pending/paths"
    [ ! -e "$state/pending/changed" ] || eval "$1"
    [ -z "$failed" ] || exit 1
  fi
  disarm
}

# It does not wait: the service is ordered before these units.
restart_unit() {
  systemctl reset-failed "$1.service" 2>/dev/null
  systemctl --no-block restart "$1.service"
}

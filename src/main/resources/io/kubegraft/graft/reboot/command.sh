# shellcheck shell=sh
# The operator's $command as a unit, which outlives the login. What is known of it lies in /run, and ends with the boot.
: "${command?}" "${state?}"
set -eu
unit=kubegraft-run.service

# Prints `running`, its exit status, or `gone`; the path of its log; and the end of that.
look() {
  if systemctl is-active --quiet $unit; then echo running; else cat "$state/exit" 2>/dev/null || echo gone; fi
  readlink "$state/log" || echo /var/log/kubegraft
  tail -c "$1" "$state/log" 2>/dev/null || :
}

# One that runs is left alone, and one that has succeeded today is not run again.
begin() {
  if [ "$(cat "$state/command" 2>/dev/null)" = "$(printf %s "$command")" ]; then
    case $(look 0 | head -n 1):$(find "$state" -name exit -mmin -1440) in running:* | 0:?*) return ;; esac
  elif systemctl is-active --quiet $unit; then
    echo "another command is still running there; systemctl stop $unit stops it" >&2
    exit 1
  fi
  umask 077
  rm -rf "$state"
  mkdir -p "$state" /var/log/kubegraft
  printf '%s\n' "$command" >"$state/command"
  ln -s "/var/log/kubegraft/run-$(date -u +%Y%m%dT%H%M%SZ).log" "$state/log"
  : >>"$state/log"
  # Nobody can answer dpkg's question about a changed file of settings: the host's own stays.
  echo 'Dpkg::Options { "--force-confdef"; "--force-confold"; }; DPkg::Lock::Timeout "600";' >"$state/apt.conf"
  chmod a+rX "$state" "$state/apt.conf"
  { with_proxy env | grep -iE '^[a-z]*_proxy=' || :; printf '%s\n' HOME=/root DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 "APT_CONFIG=$state/apt.conf"; } >"$state/variables"
  echo "rm $state/variables; sh $state/command >>$state/log 2>&1; echo \$? >$state/exit" >"$state/unit"
  systemd-run --quiet --collect --unit $unit -p "EnvironmentFile=$state/variables" /bin/sh "$state/unit"
}

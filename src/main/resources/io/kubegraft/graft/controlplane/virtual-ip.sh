# shellcheck shell=sh
# Makes this host give up the API's virtual IP for one step. A timer undoes that, unless kubegraft keeps restarting it.
. ./kube-vip-pod.sh
unit=kubegraft-virtual-ip

# enabled PID VARIABLE FLAG: whether that kube-vip has an option, by either of its names.
enabled() {
  cat "/proc/$1/environ" "/proc/$1/cmdline" 2>/dev/null | tr '\0' '\n' | grep -qixE -e "$2=(1|t|true)" -e "--$3(=true)?"
}

# A second kube-vip on the same host may serve only Services.
api_kube_vip() (
  for pid in $(pod_processes kube-vip) $(kube_vip_pod); do
    if enabled "$pid" cp_enable controlplane; then echo "$pid"; fi
  done
)

inspect() {
  for pid in $(api_kube_vip); do
    echo kube-vip-running
    if enabled "$pid" bgp_enable bgp || ! enabled "$pid" vip_arp arp; then echo kube-vip-routed; fi
    if enabled "$pid" svc_enable services; then echo kube-vip-services; fi
  done
  if grep -qs cp_enable /etc/kubernetes/manifests/kube-vip.y*ml; then echo kube-vip-manifest; fi
  if systemctl is-active --quiet keepalived.service; then
    echo keepalived-running
  elif systemctl is-active --quiet "$unit.timer" && [ ! -e "/run/$unit.pids" ]; then
    echo keepalived-paused
  elif [ -n "$(pod_processes keepalived)" ]; then
    echo keepalived-pod
  fi
}

# arm SECONDS COMMAND
arm() {
  systemctl stop "$unit.timer" 2>/dev/null
  systemctl reset-failed "$unit.service" 2>/dev/null
  systemd-run --quiet --unit="$unit" --on-active="$1" --timer-property=AccuracySec=1 /bin/sh -c "$2"
}

extend() { systemctl restart "$unit.timer"; }

disarm() {
  systemctl stop "$unit.timer" 2>/dev/null
  rm -f "/run/$unit.pids"
}

# A frozen kube-vip stops renewing its lease and announcing the address, but the host keeps serving it. So clients have a
# working server until the next leader has announced itself. A kube-vip that is told to exit drops the address seconds earlier.
freeze_kube_vip() {
  api_kube_vip >"/run/$unit.pids"
  arm "$1" "xargs -r kill -CONT </run/$unit.pids; rm -f /run/$unit.pids" && xargs -r kill -STOP <"/run/$unit.pids"
}

thaw_kube_vip() {
  for pid in $(api_kube_vip); do kill -CONT "$pid"; done
  disarm
}

# end_kube_vip ADDRESS…: the kubelet then restarts it as a follower. It is killed, because it would announce the address once
# more if it woke up. Only one that also serves Services must wake up, to remove their addresses.
end_kube_vip() {
  for pid in $(api_kube_vip); do
    if enabled "$pid" svc_enable services; then
      kill -TERM "$pid" && kill -CONT "$pid"
      n=0
      while is_program "$pid" kube-vip && [ $n -lt 50 ]; do n=$((n + 1)) && sleep 0.1; done
    fi
    if is_program "$pid" kube-vip; then kill -KILL "$pid"; fi
  done
  for address; do
    ip -o addr show to "$address" | while read -r _ link _ cidr _; do ip addr del "$cidr" dev "$link"; done
  done
  disarm
}

# As it stops, keepalived tells the backups to take over, which the first does within a second.
pause_keepalived() {
  rm -f "/run/$unit.pids"
  arm "$1" 'systemctl start keepalived.service' && systemctl stop keepalived.service
}

resume_keepalived() { systemctl start keepalived.service && disarm; }

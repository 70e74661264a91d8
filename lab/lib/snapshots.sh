# shellcheck shell=bash
# A snapshot is one more overlay layer on a starting cluster, so a test can begin with a grown cluster in seconds.
# Each starting cluster keeps only its latest snapshot, to save disk space.

snapshot_directory() {
  [[ $1 =~ ^[a-z0-9][a-z0-9-]*$ ]] || fail "a snapshot's name has only lowercase letters, digits and hyphens; found: $1"
  echo "$CACHE/$START/snapshots/$1"
}

# snapshot_choose NAME: the next start_lab boots from it. Exits with 2 if there is none.
snapshot_choose() {
  SNAPSHOT=$(snapshot_directory "$1")
  [ ! -d "$SNAPSHOT" ] || return 0
  say "Kubernetes $ERA made by $MAKER has no snapshot $1: start the lab without --snapshot, then run lab/lab save $1"
  exit 2
}

# cmd_save NAME: leaves the lab down.
cmd_save() {
  need_root
  take_lock
  need_up
  read -r START _ <"$RUN/up"
  local dest temp=$CACHE/making/snapshot host nodes=() pids=() pid
  dest=$(snapshot_directory "$1")
  [ "$(cat "$RUN/maker")" != "$SITE_MAKER" ] || fail "the site can't be saved: its pods can't be removed without the API"
  for host in "${LAB_HOSTS[@]}"; do
    host_is_on "$host" || fail "$host is off: lab/lab on $host"
    if [ -e "$RUN/$host/snapshot" ] || [ -e "$RUN/$host/flavour" ]; then fail "$host was booted from a snapshot or a flavour, and can't be saved: lab/lab reset"; fi
    if host_sh "$host" test -e /etc/kubernetes/kubelet.conf; then nodes+=("$host"); fi
  done
  api_server_is_ready >/dev/null || fail "a snapshot needs a ready API server on $LAB_CONTROL_PLANE: lab/lab status"

  # Without their leases, the controllers need not wait for them to expire after the next boot.
  for host in "${nodes[@]}"; do host_sh "$host" sh -c 'systemctl stop kubelet; pkill -KILL -x kube-controller; pkill -KILL -x kube-scheduler; :'; done
  host_kubectl -n kube-system delete lease kube-controller-manager kube-scheduler >/dev/null
  for host in "${nodes[@]}"; do
    host_sh "$host" bash -s -- node <"$LAB_DIR/files/guest/settle.sh" >"$LOGS/save-$host.log" 2>&1 &
    pids+=($!)
  done
  for pid in "${pids[@]}"; do wait "$pid" || fail "the containers of a host did not stop: tail $LOGS/save-*.log"; done

  discard "$temp"
  for host in "${LAB_HOSTS[@]}"; do
    host_power_cut "$host"
    mkdir -p "$temp/$host"
    mv "$RUN/$host"/{upper,containerd} "$temp/$host/"
    rm -rf "$temp/$host"/upper/var/log/journal/*
  done
  echo "${#nodes[@]}" >"$temp/nodes"
  end_lab
  discard "${dest%/*}"
  mkdir "${dest%/*}"
  mv -T "$temp" "$dest"
  say "saved; the lab is down. To boot it: lab/lab up --kubernetes $ERA${LAB_ETCD:+ --etcd $LAB_ETCD} --made-by $MAKER --source $LAB_SOURCE --snapshot $1"
}

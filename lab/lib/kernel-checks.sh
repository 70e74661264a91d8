# shellcheck shell=bash
# shellcheck disable=SC2016,SC2154 # lab/test sets lab and work; the hosts expand their own scripts.
# The checks of `lab/test --own-kernel`.

on_host() { "$lab" sh k8s-node6 sh -ec "$1"; }

# A build in another cache is killed once it compiles. The next one must keep its objects, and no kernel may be cached.
interrupted_build_resumes() {
  local cache=$work/linux-cache attempt pid first
  first=$cache/making/linux-${KUBEGRAFT_LAB_LINUX:-7.2}/init/main.o
  for attempt in first second; do
    (
      # shellcheck source=flavours.sh
      . "$LAB_DIR/lib/flavours.sh"
      CACHE=$cache LOGS=$cache/$attempt LOWER='' add_kernel_layer
    ) &
    pid=$!
    wait_until 600 compiles "$cache/$attempt" "$first"
    kill -KILL -- "-$(pgrep -P "$pid" -f make/linux.sh)"
    wait "$pid" && return 1
    ! compgen -G "$cache/linux-*" && [ -e "$first" ] || return 1
  done
  ! grep -F -e linux-source -e ' init/main.o' "$cache"/second/*.log
}

# compiles LOGS OBJECT: the object is complete, and the build has moved on.
compiles() { [ -e "${2%/*}/.${2##*/}.cmd" ] && grep -qsE '^  CC +(kernel|mm|fs|arch/um/(kernel|drivers))/[a-z_]*\.o' "$1"/*.log; }

kernel_has_what_containers_lack() {
  on_host 'modprobe -a ip_vs dummy; test "$(stat -fc %T /sys/fs/cgroup)" = cgroup2fs; grep -w cpuset /sys/fs/cgroup/cgroup.controllers; aa-enabled' &&
    [ "$("$lab" in -- ssh k8s-node6 uname -r)" != "$(uname -r)" ]
}

lost_its_modules() { on_host '! grep -w ip_vs /proc/modules'; }

reboot_unloads_modules_and_keeps_files() {
  on_host 'touch /root/kept; systemd-run --on-active=1 systemctl reboot' && wait_until 180 lost_its_modules && on_host 'test -e /root/kept'
}

hanging_kernel_is_ended() {
  # shellcheck disable=SC2046 # One word for each process.
  kill -STOP $(host_pids k8s-node6) && "$lab" down && nothing_is_left
}

[ "${2:-}" != --build ] || check 'an interrupted kernel build resumes, and is not used meanwhile' interrupted_build_resumes
check 'up' "$lab" up --made-by nobody
check 'a host boots its own kernel' "$lab" reset k8s-node6 --as own-kernel
check 'it has IPVS, dummy interfaces, cgroup v2 and AppArmor' kernel_has_what_containers_lack
check 'a reboot unloads its modules and keeps its files' reboot_unloads_modules_and_keeps_files
check 'it keeps its files after a power cut' bash -c '"$0" off k8s-node6 && "$0" on k8s-node6 && "$0" sh k8s-node6 test -e /root/kept' "$lab"
check 'down ends a kernel that hangs' hanging_kernel_is_ended

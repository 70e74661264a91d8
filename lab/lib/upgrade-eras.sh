#!/usr/bin/env bash
# lab/eras --upgrade FROM TO: a cluster of three control planes and three workers goes from one Kubernetes to another in
# one command; then a second plan, which has to be empty, and a deep status; then a control plane and a worker leave and
# join again. Prints a table; exit 1 when one failed.
set -euo pipefail
LAB_DIR=$(cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/.." && pwd)
for f in common era figures; do
  # shellcheck source=/dev/null
  . "$LAB_DIR/lib/$f.sh"
done
cd "$LAB_DIR/.."
[ $# = 2 ] || fail 'from which Kubernetes to which? lab/eras --upgrade 1.32 1.37'
from=$1 to=$2 config=/etc/kubernetes/kubelet-config.yaml
folder=$LOGS/upgrade-$from-$to
releases=$folder/releases
mkdir -p "$releases"
for ((minor = ${from#1.} + 1; minor <= ${to#1.} || minor <= 32; minor++)); do lab/lab release "1.$minor" "$releases"; done
lab/lab down
lab/lab up --kubernetes "$from"
lab/lab in -- ./kubegraft apply --yes -i examples/4-add-etcd.ini >"$folder/apply" 2>&1 || fail "the cluster did not grow: see $folder/apply"

lab/lab images
upgrade() { lab/lab in -- ./kubegraft upgrade --to "$to" --artifacts "$releases" -i examples/4-add-etcd.ini "$@"; }

# Of 1.30 an API and a flag of the kubelet go away. One plan has to name both, and cgroup v1 where hosts have it.
accepted=()
if [ "$from" = 1.30 ] && [ "$to" != 1.31 ]; then
  api=flowcontrol.apiserver.k8s.io/v1beta3 flag=--iptables-drop-bit
  named=("$api" "$flag")
  if [ "${to#1.}" -ge 35 ] && mountpoint -q /sys/fs/cgroup/memory; then named+=('cgroup v1'); fi
  lab/lab sh k8s-node2 kubectl --server https://127.0.0.1:6443 get --raw "/apis/$api/flowschemas" >/dev/null 2>&1
  lab/lab sh k8s-node5 sh -c "sed -i 's/--v=2/& $flag=15/' /etc/kubernetes/kubelet.env && systemctl restart kubelet"
  # A kubelet that has just started is NotReady for a moment, and then the plan says only that of it.
  for _ in 1 2 3 4 5; do
    ! upgrade --plan >"$folder/obstacles" 2>&1 || fail "the plan was not refused: see $folder/obstacles"
    grep -q NotReady "$folder/obstacles" || break
  done
  for words in "${named[@]}"; do
    grep -qF -e "$words" <(tr -s ' \n' ' ' <"$folder/obstacles") || fail "the plan does not name $words: see $folder/obstacles"
  done
  lab/lab sh k8s-node5 sh -c "sed -i 's/ $flag=15//' /etc/kubernetes/kubelet.env && systemctl restart kubelet"
  accepted=(--accept-removed-api "$api")
fi

# Kubelets delete unused images once this machine's disk is 85 % full, and the lab has no registry to get them again.
settings='imageGCHighThresholdPercent: 100'
# What the plan says where this machine has cgroup v1: kubelets from 1.35 on don't start there unless told to.
! mountpoint -q /sys/fs/cgroup/memory || settings+=$'\nfailCgroupV1: false'
for host in "${LAB_HOSTS[@]}"; do
  lab/lab sh "$host" sh -c "sed -i /^failCgroupV1/d $config && echo '$settings' >>$config && systemctl restart kubelet"
done
lab/lab in -- ./kubegraft status --deep -i examples/4-add-etcd.ini >"$folder/before" 2>&1 || sleep 30

began=$(now_ms) story=failed felt='- | -' plan=- status=- again=- failed=0
if upgrade "${accepted[@]}" --yes -o json >"$folder/upgrade.json" 2>"$folder/upgrade.err"; then
  story=$(seconds_since "$began")
  felt=$(figures "$folder/upgrade.json")
  plan=empty status='nothing found'
  upgrade --plan --detailed-exitcode >"$folder/plan" 2>&1 || plan='NOT EMPTY'
  lab/lab in -- ./kubegraft status --deep -i examples/4-add-etcd.ini >"$folder/status" 2>&1 || status=FAILED
  again=joined
  {
    lab/lab in -- ./kubegraft remove k8s-node3 k8s-node6 --accept-even --yes -i examples/4-add-etcd.ini &&
      lab/lab reset k8s-node3 && lab/lab reset k8s-node6 &&
      lab/lab in -- ./kubegraft apply --yes -i examples/4-add-etcd.ini
  } >"$folder/again" 2>&1 || again=FAILED
fi
case "$story $plan $status $again" in *failed* | *NOT* | *FAILED*) failed=1 ;; esac
lab/lab down
rm -rf "$releases"
echo '| from | to | time | requests failed (clients that try the next) | longest absence of an API server | second plan | status --deep | new hosts |'
echo '| --- | --- | --- | --- | --- | --- | --- | --- |'
echo "| $from | $to | $story | $felt | $plan | $status | $again |"
[ $failed = 0 ] || fail "see $folder"

# shellcheck shell=sh
# Whether this host's etcd member can provide a snapshot, and of which cluster. One fact a line; needs no quorum.
. ../../graft/etcd/own.sh
status=$(ask endpoint status -w json)
# A learner rejects a snapshot request.
case $status in *'"isLearner":true'*) exit 0 ;; esac
echo "name ${ETCD_NAME:-default}"
echo "url $ETCDCTL_ENDPOINTS"
case $status in *'"leader":'*) echo 'leader yes' ;; esac
# The first UUID in a stored object is its UID. An encrypted object shows none.
ask get --consistency=s --print-value-only /registry/namespaces/kube-system |
  LC_ALL=C grep -aoE '[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}' | sed -n '1s/^/uid /p'

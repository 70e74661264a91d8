# shellcheck shell=bash
# shellcheck disable=SC2016,SC2154 # lab/test sets them.
# `lab/test --site`: the site has what its story relies on, and its blank hosts lack it.

agent_on() { kubectl -n kube-system get pods -l app=log-agent --field-selector "spec.nodeName=$1" -o "jsonpath={.items[0].$2}"; }

pods_cross_by_vxlan() {
  says 'dstport 8472' "$lab" sh k8s-node4 ip -d link show flannel.1 &&
    says 'dev flannel.1' "$lab" sh k8s-node4 ip route get "$(agent_on k8s-node5 status.podIP)" &&
    says k8s-node5 kubectl -n kube-system exec "$(agent_on k8s-node4 metadata.name)" -- \
      timeout 5 wget -qO- "http://$(agent_on k8s-node5 status.podIP):8080/"
}

only_nodes_resolve_services() {
  says 10.233.0.1 "$lab" sh k8s-node4 getent hosts kubernetes.default.svc.cluster.local &&
    says 10.200.70.1 "$lab" sh k8s-node6 resolvectl query proxy.site.test &&
    exits 2 "$lab" sh k8s-node6 getent hosts kubernetes.default.svc.cluster.local
}

only_nodes_trust_the_registry() {
  local image=registry.site.test:5000/shop:1
  ! "$lab" sh k8s-node4 crictl inspecti "$image" && "$lab" sh k8s-node4 crictl pull "$image" &&
    "$lab" sh k8s-node4 curl -fsS https://registry.site.test:5000/v2/ &&
    exits 60 "$lab" sh k8s-node6 curl -fsS --resolve "registry.site.test:5000:$LAB_CONTROLLER" https://registry.site.test:5000/v2/
}

packages_come_only_through_the_proxy() {
  ! "$lab" sh k8s-node6 apt-get update --error-on=any -o Acquire::Retries=0 &&
    "$lab" in -- ssh k8s-node6 'apt-get update -q && apt-get install -q -y ipset' &&
    grep -q 'GET http://packages.site.test/.*ipset' "$RUN/site/proxy.log"
}

secrets_are_encrypted_and_audited() {
  kubectl create secret generic checked --from-literal=a=b &&
    says k8s:enc:secretbox "$lab" sh k8s-node1 sh -c 'set -a; . /etc/etcd.env; etcdctl get /registry/secrets/default/checked' &&
    wait_until 10 "$lab" sh k8s-node1 grep -rq '"name":"checked"' /var/log/kubernetes/audit
}

nodes_have_the_sites_own() {
  says 8192 "$lab" sh k8s-node4 sysctl -n net.core.somaxconn && ! says 8192 "$lab" sh k8s-node6 sysctl -n net.core.somaxconn &&
    "$lab" sh k8s-node4 sh -c 'mount -t scratch one /mnt && umount /mnt'
}

a_pod_can_not_go_without_the_api() {
  "$lab" sh k8s-node5 sh -c 'systemctl stop kubelet && crictl stopp $(crictl pods -q --name nginx-proxy)' &&
    says 'the API does not answer' "$lab" sh k8s-node5 sh -c '! crictl --timeout 20s stopp $(crictl pods -q --name log-agent)'
}

down_ends_the_servers() {
  local server
  cp -r "$RUN/site" "$work/servers" && "$lab" down || return 1
  for server in "$work"/servers/*.pid; do wait_until 10 exits 1 stamped_pid "$server" || return 1; done
}

check 'down' "$lab" down
check 'up boots the site' "$lab" up --site
check 'pods on two nodes reach each other by VXLAN' pods_cross_by_vxlan
check "kube-proxy's rules are nftables' own" says 'table ip kube-proxy' "$lab" sh k8s-node4 nft list tables
check 'nodes resolve Services, blank hosts only the names of the site' only_nodes_resolve_services
check 'nodes pull from the registry, and blank hosts do not trust it' only_nodes_trust_the_registry
check 'a login has the proxy, and packages come only through it' packages_come_only_through_the_proxy
check 'Secrets are encrypted and audited' secrets_are_encrypted_and_audited
check "nodes have the site's kernel settings and mount helper" nodes_have_the_sites_own
check 'a pod can not go while the API does not answer' a_pod_can_not_go_without_the_api
check "down ends the site's servers" down_ends_the_servers
check 'down leaves no process, mount, namespace or cgroup' nothing_is_left

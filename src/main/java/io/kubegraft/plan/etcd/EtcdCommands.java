package io.kubegraft.plan.etcd;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;

/// What people are told to type about etcd, by how this cluster runs it: as a service, or in
/// kubeadm's pods, where its tools are in the pod, too.
public record EtcdCommands(ClusterState state) {
  /// The newest container of the static pod. Only a static pod's UID has no dashes, so a workload
  /// of the same name is not taken.
  private static final String CONTAINER =
      "for u in $(ls -t /var/log/pods | sed -nE \"s/^kube-system_etcd-.*_([0-9a-f]+)$/\\1/p\");"
          + " do crictl ps %s --name ^etcd$ --label io.kubernetes.pod.uid=$u; done | head -n 1";

  /// @param host on which a member is
  public Next ctl(String host, String arguments) {
    return EtcdHosts.isExternal(state)
        ? Next.etcdctl(host, arguments)
        : inPod(host, state.settings().certificatesDir(), arguments);
  }

  /// etcdctl runs in the container of the static pod: nothing of a pod is run on the host.
  public static Next inPod(String host, String certificatesDir, String arguments) {
    return Next.on(
        host,
        "c=$(%s); d=%s/etcd;".formatted(CONTAINER.formatted("-q"), Shell.word(certificatesDir))
            + " etcdctl() { crictl exec $c etcdctl --cacert $d/ca.crt"
            + " --cert $d/healthcheck-client.crt --key $d/healthcheck-client.key \"$@\"; };"
            + " etcdctl "
            + arguments);
  }

  /// On the coordinator.
  public Next ctl(String arguments) {
    return ctl(state.api().coordinator(), arguments);
  }

  public Next look(String host) {
    return Next.on(
        host,
        EtcdHosts.isExternal(state)
            ? "systemctl status etcd --no-pager"
            : "crictl logs --tail 50 $(" + CONTAINER.formatted("-aq") + ")");
  }

  public Next start(String host) {
    return EtcdHosts.isExternal(state)
        ? Next.on(host, "systemctl start etcd; journalctl -u etcd -n 50")
        : Next.on(host, "systemctl restart kubelet").then(look(host));
  }
}

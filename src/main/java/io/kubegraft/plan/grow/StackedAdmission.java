package io.kubegraft.plan.grow;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.release.Minor;
import java.util.Optional;

/// What keeps a host from becoming a control plane where kubeadm runs etcd beside each API server.
final class StackedAdmission {

  /// From this minor version on kubeadm adds a member without a vote first. Older ones give it a
  /// vote before it runs: one closed port, and a cluster of one control plane stands still.
  private static final Minor LEARNERS = new Minor(1, 29);

  private StackedAdmission() {}

  static Optional<LeftOut> trouble(HostSpec host, ClusterState state) {
    if (!Newcomers.isNewControlPlane(host, state)) {
      return Optional.of(
          new LeftOut(
              host.name(),
              Code.ETCD_STACKED,
              "it is a control plane of a cluster with stacked etcd, but etcd has no member there",
              Next.kubegraft("remove " + host.name()).as("then add it again").thenApply()));
    }
    return Minor.in(state.api().version()).filter(it -> it.compareTo(LEARNERS) < 0).isPresent()
        ? Optional.of(
            new LeftOut(
                host.name(),
                Code.ETCD_STACKED,
                "it can't become a control plane: kubeadm "
                    + state.api().version()
                    + " adds a new etcd member as a voter before it runs, which can stop the whole cluster;"
                    + " this is fixed in 1.29",
                Next.without(host.name()).as("all hosts except this one")))
        : Optional.empty();
  }

  /// A host that was installed anew while its member is still listed: kubeadm would start an empty
  /// etcd under an ID that has voted, and what it had confirmed would be forgotten.
  static Optional<LeftOut> voterWithoutData(HostSpec host, HostFacts facts) {
    return facts.cluster().etcdData()
        ? Optional.empty()
        : Optional.of(
            new LeftOut(
                host.name(),
                Code.ETCD_STACKED,
                "etcd still lists a voting member at its address, but the host has no data for it: it"
                    + " was reinstalled. That member must be removed first",
                Next.kubegraft("remove " + host.name() + " --offline").thenApply()));
  }
}

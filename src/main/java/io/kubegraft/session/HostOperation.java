package io.kubegraft.session;

import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.diagram.Diagram;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.plan.Plan;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// An operation that needs only the hosts, because there may be no API. Its lock is on the hosts.
/// It has no guard: each step checks its own host right before it changes anything.
///
/// @param <A> how it reaches them
public non-sealed interface HostOperation<A extends HostAccess, F> extends Operation<F> {
  A open(Inventory inventory, HostLogins ssh);

  /// Changes nothing on the hosts.
  F survey(A hosts);

  /// The same once more, behind the lock. Any difference in the plan is then refused.
  default F surveyAgain(A hosts, F before) {
    return survey(hosts);
  }

  /// It says which hosts are control planes or etcd hosts, and which cluster they are of.
  CertificateSurvey certificates(F found);

  /// The hosts to lock, other than those that are control planes or etcd hosts already.
  default List<String> claimedHosts(F found) {
    return List.of();
  }

  /// The lines that are shown before the plan.
  default List<String> preface(F found) {
    return List.of();
  }

  /// The cluster as it was found, if it can be drawn.
  default Optional<Supplier<Diagram>> diagram(ClusterSpec spec, F found) {
    return Optional.empty();
  }

  /// What is next when all steps of this plan are done.
  default Next then(ClusterSpec spec, F found, Plan plan) {
    return Next.none();
  }

  /// Whether there is a cluster to measure during the run, and to read after it.
  default boolean leavesACluster() {
    return true;
  }

  /// Whose commands are advised when the cluster works again.
  default Operator afterwards(Operator during) {
    return during;
  }
}

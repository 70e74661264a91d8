package io.kubegraft.operation.replace;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.operation.grow.Grow;
import io.kubegraft.operation.remove.Remove;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.grow.GrowthFindings;
import io.kubegraft.plan.grow.NodeDiagnosis;
import io.kubegraft.plan.remove.RemovalFindings;
import io.kubegraft.plan.replace.Rejoin;
import io.kubegraft.problem.Next;
import io.kubegraft.session.ClusterOperation;
import io.kubegraft.session.Session;
import java.util.Optional;

/// `plan` and `apply`: {@link Grow}, which also rejoins the hosts that were reinstalled.
public record GrowAndRejoin(Grow grow) implements ClusterOperation<GrowAndRejoin.Found> {
  public record Found(GrowthFindings now, Optional<OfRejoin> rejoin) {}

  /// @param growth of the cluster without the old Nodes
  public record OfRejoin(RemovalFindings removal, GrowthFindings growth) {}

  @Override
  public Found survey(Session session) {
    return withRejoin(session, grow.survey(session));
  }

  /// A Node is deleted only if its host is still blank behind the lock.
  @Override
  public Found surveyAgain(Session session, Found before) {
    return before.rejoin().isPresent()
        ? survey(session)
        : new Found(grow.surveyAgain(session, before.now()), Optional.empty());
  }

  private Found withRejoin(Session session, GrowthFindings now) {
    Rejoin rejoin = Rejoin.of(session.spec(), now.diagnoses());
    if (rejoin.hosts().isEmpty()) {
      return new Found(now, Optional.empty());
    }
    RemovalFindings removal = new Remove(rejoin.removal()).survey(session);
    return new Found(
        now,
        Optional.of(
            new OfRejoin(removal, grow.survey(session, session.spec(), rejoin.without(removal)))));
  }

  @Override
  public Plan plan(ClusterSpec spec, Found found) {
    return found
        .rejoin()
        .flatMap(it ->
            Rejoin.of(spec, found.now().diagnoses())
                .plan(it.removal(), grow.plan(spec, it.growth())))
        .map(plan ->
            NodeDiagnosis.addTo(
                plan,
                found.now().diagnoses().stream()
                    .filter(it -> it.kind() != NodeDiagnosis.Kind.REINSTALLED)
                    .toList()))
        .orElseGet(() -> grow.plan(spec, found.now()));
  }

  @Override
  public ClusterState state(Found found) {
    return grow.state(found.now());
  }

  @Override
  public Next planCommand() {
    return grow.planCommand();
  }
}

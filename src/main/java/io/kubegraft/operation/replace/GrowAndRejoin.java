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
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.SettingsHint;
import io.kubegraft.problem.Next;
import io.kubegraft.session.ClusterOperation;
import io.kubegraft.session.Session;
import io.kubegraft.session.SettingsSurvey;
import java.util.List;
import java.util.Optional;

/// `plan` and `apply`: {@link Grow}, which also rejoins the hosts that were reinstalled.
public record GrowAndRejoin(Grow grow) implements ClusterOperation<GrowAndRejoin.Found> {
  /// @param otherSettings variables that differ from the cluster, which `apply` leaves as they are
  public record Found(GrowthFindings now, Optional<OfRejoin> rejoin, List<String> otherSettings) {}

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
        : new Found(
            grow.surveyAgain(session, before.now()), Optional.empty(), before.otherSettings());
  }

  private Found withRejoin(Session session, GrowthFindings now) {
    Rejoin rejoin = Rejoin.of(session.spec(), now.diagnoses());
    List<String> otherSettings = SettingsSurvey.differing(session, now.state());
    if (rejoin.hosts().isEmpty()) {
      return new Found(now, Optional.empty(), otherSettings);
    }
    RemovalFindings removal = new Remove(rejoin.removal()).survey(session);
    return new Found(
        now,
        Optional.of(
            new OfRejoin(removal, grow.survey(session, session.spec(), rejoin.without(removal)))),
        otherSettings);
  }

  @Override
  public Plan plan(ClusterSpec spec, Found found) {
    Plan growth =
        found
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
    return found.otherSettings().isEmpty()
        ? growth
        : growth.with(new Note(SettingsHint.of(found.otherSettings())));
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

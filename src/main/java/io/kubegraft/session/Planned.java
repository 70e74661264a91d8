package io.kubegraft.session;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.Rotation;
import io.kubegraft.graft.trial.TrialAdmission;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.WorkloadPolicy;
import io.kubegraft.problem.Code;
import java.util.function.Supplier;

/// A plan, the cluster that it was made for, and how it is made once more.
public record Planned(Plan plan, ClusterState state, Supplier<Planned> again) {
  public static <F> Planned of(Operation<F> operation, WorkloadPolicy policy, Session session) {
    return of(operation, policy, session, operation.survey(session));
  }

  private static <F> Planned of(
      Operation<F> operation, WorkloadPolicy policy, Session session, F found) {
    Plan plan =
        StepSurvey.admitted(
            operation.plan(session.spec(), found), session.fleet(), session.forks());
    plan = StageSurvey.noted(plan, session, operation.state(found));
    LiveCluster cluster = session.cluster();
    if (!plan.steps().isEmpty() && !operation.goesOnDuringARotation()) {
      plan =
          cluster.api().rotations().all().stream()
              .filter(Rotation::isUnderWay)
              .findFirst()
              .map(Planned::refused)
              .orElse(plan);
    }
    plan = RollingSurvey.apply(plan, session, operation.state(found), policy);
    return new Planned(
        TrialAdmission.note(plan.steps(), cluster.api().trialPods(), cluster.coordinator())
            .map(plan::with)
            .orElse(plan),
        operation.state(found),
        () -> of(operation, policy, session, operation.surveyAgain(session, found)));
  }

  private static Plan refused(Rotation rotation) {
    return Plan.refused(
        new Refusal(
            Code.ROTATION,
            rotation.inWords() + ", and must be finished first",
            rotation.goesOn().thenApply()));
  }
}

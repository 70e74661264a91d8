package io.kubegraft.operation.stage;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.stage.Staging;
import io.kubegraft.problem.Next;
import io.kubegraft.session.ClusterOperation;
import io.kubegraft.session.Session;
import java.util.Set;

/// Of another operation only what the cluster does not notice.
///
/// @param real the command that does the rest
public record Stage<F>(ClusterOperation<F> whole, Next real) implements ClusterOperation<F> {
  @Override
  public F survey(Session session) {
    return whole.survey(session);
  }

  @Override
  public F surveyAgain(Session session, F before) {
    return whole.surveyAgain(session, before);
  }

  @Override
  public Plan plan(ClusterSpec spec, F found) {
    return Staging.plan(whole.plan(spec, found), spec, state(found));
  }

  @Override
  public ClusterState state(F found) {
    return whole.state(found);
  }

  @Override
  public Set<String> leaving() {
    return whole.leaving();
  }

  @Override
  public Next then(Plan plan) {
    return real.as("when you are ready: it checks again, and does the rest");
  }

  @Override
  public Next planCommand() {
    return whole.planCommand();
  }
}

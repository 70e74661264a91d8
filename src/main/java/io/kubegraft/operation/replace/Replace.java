package io.kubegraft.operation.replace;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.operation.grow.Grow;
import io.kubegraft.operation.remove.Remove;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.grow.GrowthFindings;
import io.kubegraft.plan.remove.RemovalFindings;
import io.kubegraft.plan.replace.ReplacementOrder;
import io.kubegraft.plan.replace.ReplacementOrder.Findings;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.session.ClusterOperation;
import io.kubegraft.session.Session;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/// One host takes the place of another.
///
/// @param newcomer inventory name; may be the old host's
public record Replace(RemovalRequest old, String newcomer, Scope.Accepted accepted)
    implements ClusterOperation<Findings> {
  @Override
  public Findings survey(Session session) {
    return survey(
        session.spec(),
        new Remove(old).survey(session),
        asked -> new Grow(asked.scope()).survey(session, asked.spec(), asked.state()));
  }

  /// @param look answers what the planner asks about the new host
  public Findings survey(
      ClusterSpec spec,
      RemovalFindings ofOld,
      Function<ReplacementOrder.Question, GrowthFindings> look) {
    Findings found = new Findings(ofOld, List.of());
    while (outcome(spec, found) instanceof ReplacementOrder.Question asked) {
      found = found.with(look.apply(asked));
    }
    return found;
  }

  @Override
  public Plan plan(ClusterSpec spec, Findings found) {
    return switch (outcome(spec, found)) {
      case ReplacementOrder.Decided(Plan plan) -> plan;
      case ReplacementOrder.Question _ ->
          throw new IllegalArgumentException("the new host was not inspected");
    };
  }

  private ReplacementOrder.Outcome outcome(ClusterSpec spec, Findings found) {
    return ReplacementOrder.of(spec, old, newcomer, accepted, found);
  }

  @Override
  public ClusterState state(Findings found) {
    return found.old().state();
  }

  @Override
  public Set<String> leaving() {
    return Set.copyOf(old.names());
  }
}

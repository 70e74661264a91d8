package io.kubegraft.plan.replace;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.grow.GrowthFindings;
import io.kubegraft.plan.grow.Planner;
import io.kubegraft.plan.remove.Removal;
import io.kubegraft.plan.remove.RemovalFindings;
import io.kubegraft.plan.role.BeforeAndAfter;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Refusal;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Whether the new host of a {@link Replacement} comes first, or the old one goes first.
///
/// The new host is planned for the cluster as it will be by then, and what has to be looked at for
/// it follows from that. So the answer may be a question, and the caller asks again with what it
/// has found.
public final class ReplacementOrder {
  private ReplacementOrder() {}

  /// @param answers to the questions so far, in their order
  public record Findings(RemovalFindings old, List<GrowthFindings> answers) {
    public Findings {
      answers = List.copyOf(answers);
    }

    public Findings with(GrowthFindings answer) {
      return new Findings(old, Stream.concat(answers.stream(), Stream.of(answer)).toList());
    }
  }

  public sealed interface Outcome {}

  /// What is found if hosts are to be added to this cluster?
  public record Question(ClusterSpec spec, ClusterState state, Scope scope) implements Outcome {}

  public record Decided(Plan plan) implements Outcome {}

  /// @param newcomer inventory name; may be the old host's
  public static Outcome of(
      ClusterSpec spec,
      RemovalRequest old,
      String newcomer,
      Scope.Accepted accepted,
      Findings found) {
    Replacement replacement = new Replacement(spec, old, newcomer);
    ClusterState now = found.old().state();
    Optional<Refusal> inService = replacement.inService(now);
    if (inService.isPresent()) {
      return new Decided(Plan.refused(inService.get()));
    }
    Scope scope =
        new Scope(Optional.empty(), Optional.empty(), replacement.accepting(accepted, now));
    Growth growth = new Growth(replacement, scope, found.answers().iterator());
    Supplier<Outcome> both =
        () ->
            replacement.removesFirst(now)
                ? oldFirst(spec, replacement, found.old(), growth)
                : newFirst(replacement, found.old(), growth);
    return replacement.isRemoved(now)
        ? growth.in(now, rest -> rest.nothingToDo() ? both.get() : new Decided(rest))
        : both.get();
  }

  private static Outcome oldFirst(
      ClusterSpec spec, Replacement replacement, RemovalFindings found, Growth growth) {
    ClusterState now = found.state();
    ClusterSpec without = replacement.removing();
    RemovalRequest leaving = replacement.leaving(now);
    Plan removal = Removal.plan(without, now, found.occupancy(), found.references(), leaving);
    if (removal.steps().isEmpty() && !removal.nothingToDo()) {
      return new Decided(removal);
    }
    ClusterState after =
        BeforeAndAfter.of(spec, now, found.references(), leaving.known(without, now)).after();
    return growth.in(
        after, added -> new Decided(replacement.removingFirst(removal, added, now, after)));
  }

  private static Outcome newFirst(Replacement replacement, RemovalFindings found, Growth growth) {
    ClusterState now = found.state();
    return growth.in(
        now,
        added ->
            new Decided(
                replacement
                    .inTwoRuns(added, now)
                    .map(Plan::refused)
                    .orElseGet(() ->
                        replacement.addingFirst(
                            added, now, found.occupancy(), found.references()))));
  }

  private record Growth(Replacement replacement, Scope scope, Iterator<GrowthFindings> answers) {
    /// Goes on with the plan for the new host in this cluster, or asks what that needs.
    Outcome in(ClusterState state, Function<Plan, Outcome> then) {
      ClusterSpec wanted = replacement.adding(state);
      if (!answers.hasNext()) {
        return new Question(wanted, state, scope);
      }
      GrowthFindings found = answers.next();
      return then.apply(Planner.plan(wanted, found.state(), found.models(), scope));
    }
  }
}

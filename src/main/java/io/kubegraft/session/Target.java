package io.kubegraft.session;

import io.kubegraft.diagram.Diagram;
import io.kubegraft.graft.step.ProxyVariables;
import io.kubegraft.plan.Plan;
import io.kubegraft.problem.Operator;
import io.kubegraft.run.RunLock;
import io.kubegraft.view.cluster.Proof;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// An operation that is connected to its cluster, or only to the hosts. It has all that a {@link
/// Change} does differently for the two. Its methods concern the plan that was made last.
public abstract sealed class Target implements AutoCloseable permits ClusterTarget, HostTarget {
  /// Each call looks again.
  public abstract Planned plan();

  /// The cluster as it was found, if it can be drawn.
  public abstract Optional<Supplier<Diagram>> diagram();

  public abstract HostAccess hosts();

  abstract Operation<?> operation();

  abstract Locks locks();

  /// Whether a plan that has changed since it was shown may be applied after `--yes`.
  abstract boolean followsChanges();

  /// Removes what a killed run may have left. It is called behind the lock.
  ///
  /// @param idle whether no step follows
  void removeLeftovers(boolean idle) {}

  /// The cluster checks that an earlier run of this command has left to do, if any. They need the
  /// lock, and return their result for the operator.
  Optional<Supplier<String>> pendingChecks(Plan plan, Operator operator) {
    return Optional.empty();
  }

  /// Runs the steps, and reads the cluster once more.
  abstract Outcome run(
      RecordedRun run, Plan plan, RunLock lock, RunSettings settings, Operator operator);

  /// @param reader for whom the commands of the proof are written
  record Outcome(Proof proof, Operator reader) {}

  final ProxyVariables proxy(String host) {
    return new ProxyVariables(
        hosts().spec().host(host).map(it -> it.setup().proxy().variables()).orElse(Map.of()));
  }

  /// Called last of all, when everything is done and the operator was told so.
  void succeeded() {}

  @Override
  public void close() {
    hosts().close();
  }
}

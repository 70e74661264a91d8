package io.kubegraft.plan.rolling;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.RequiredServers;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.Part;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Says around which steps of a plan the cluster checks run, whichever planner made it.
///
/// A host's change opens with its first disruptive step, and closes with the step after which the
/// cluster must work as before: the same step, or the last one of a node's turn. Steps that add or
/// remove a server leave the cluster in between two states, so only the final check covers them.
/// Steps on a node that is still joining disrupt nothing, so adding a worker has no checks.
public final class CheckSchedule {
  private final Plan plan;
  private final ClusterState state;
  private final Function<String, String> nodeNames;
  private final Set<String> joining;
  private final Set<String> closing = new HashSet<>();
  private final Set<String> withTurn = new HashSet<>();

  /// @param nodeNames by inventory name
  public CheckSchedule(Plan plan, ClusterState state, Function<String, String> nodeNames) {
    this.plan = plan;
    this.state = state;
    this.nodeNames = nodeNames;
    this.joining =
        plan.steps().stream()
            .filter(step ->
                step.action().has(Effect.JoinsWorker.class)
                    || step.action().has(Effect.JoinsControlPlane.class)
                    || step.action().has(Effect.AdmitsNode.class))
            .map(Step::host)
            .collect(Collectors.toSet());
    Map<Map.Entry<Part, String>, Step> lastOfTurn = new HashMap<>();
    for (Step step : plan.steps()) {
      if (!opens(step)) {
        continue;
      }
      if (step.part().phase().inTurn()) {
        lastOfTurn.put(Map.entry(step.part(), step.host()), step);
        withTurn.add(step.host());
      } else if (leavesClusterSettled(step)) {
        closing.add(step.id());
      }
    }
    lastOfTurn.values().forEach(step -> closing.add(step.id()));
  }

  /// The plan with a last step that checks the whole cluster, if any other step is disruptive.
  public Plan withFinalCheck() {
    if (plan.steps().stream().noneMatch(this::opens)) {
      return plan;
    }
    Set<String> awaited = new HashSet<>();
    plan.steps().forEach(step -> awaited.addAll(step.after()));
    Action check =
        new Action.CheckCluster(plan.effects(Effect.InvalidatesTokens.class).findAny().isPresent());
    String host = state.api().coordinator();
    List<Step> steps = new ArrayList<>(plan.steps());
    steps.add(
        new Step(
            check.kind() + "/" + host,
            new Part(Phase.RECHECK, ""),
            host,
            plan.steps().stream().map(Step::id).filter(id -> !awaited.contains(id)).toList(),
            Disruption.none(),
            "the same checks run before the first disruption, and after each wave",
            check));
    return plan.withSteps(steps);
  }

  /// Whether the cluster must be recorded before this step.
  public boolean opens(Step step) {
    Action action = step.action();
    if (changesServers(step)) {
      return true;
    }
    // A host that is replaced in place is drained before it joins again.
    if (joining.contains(step.host()) && !step.drains()) {
      return false;
    }
    return step.disruptsSomething()
        || step.drains()
        || step.restartsKubelet()
        || changesLiveSettings(step)
        || action.has(Effect.BeginsTurn.class)
        || action.has(Effect.EndsTurn.class)
        || action.has(Effect.AffectsAllNodes.class)
        || action.has(Effect.RedirectsKubelet.class)
        || action.has(Effect.ReleasesVirtualIp.class);
  }

  /// Whether the checks must pass before the steps that wait for this one begin.
  public boolean closes(Step step) {
    return closing.contains(step.id());
  }

  private static boolean leavesClusterSettled(Step step) {
    return !changesServers(step)
        && !(step.disrupts() instanceof Disruption.Stops)
        && !step.action().has(Effect.StopsComponents.class)
        && !step.action().has(Effect.Repairs.class)
        && !step.action().has(Effect.BeginsTurn.class);
  }

  private static boolean changesServers(Step step) {
    return step.disrupts() instanceof Disruption.ChangesMembership
        || step.action().has(Effect.JoinsControlPlane.class);
  }

  public static boolean changesLiveSettings(Step step) {
    return step.action()
        .effect(Effect.ChangesSettings.class)
        .filter(Effect.ChangesSettings::live)
        .isPresent();
  }

  /// Whether the step can affect nodes other than its own.
  public boolean isClusterWide(Step step) {
    boolean onControlPlane = state.node(node(step)).filter(Node::controlPlane).isPresent();
    return changesServers(step)
        || step.action().has(Effect.AffectsAllNodes.class)
        || step.action().has(Effect.ReleasesVirtualIp.class)
        || step.restarted().contains(Disruption.Restarts.ETCD)
        || (onControlPlane
            && (step.restartsComponents() || step.disrupts() instanceof Disruption.Stops));
  }

  public String node(Step step) {
    return nodeNames.apply(step.host());
  }

  public boolean isNode(Step step) {
    return state.node(node(step)).isPresent();
  }

  public boolean hasTurn(String host) {
    return withTurn.contains(host);
  }

  public int nodeCount() {
    return state.nodes().size();
  }

  public boolean removesHosts() {
    return !plan.leavers().isEmpty();
  }

  /// Nodes that are not expected to work: they leave, stop being control planes, or are skipped.
  public Set<String> excludedNodes() {
    Set<String> nodes = new HashSet<>(RequiredServers.down(plan, state));
    plan.leavers().forEach(host -> nodes.add(nodeNames.apply(host)));
    plan.leftOut().forEach(skipped -> nodes.add(nodeNames.apply(skipped.host())));
    plan.effects(Effect.DeletesNode.class).forEach(it -> nodes.add(it.node()));
    plan.effects(Effect.Demotes.class).forEach(it -> nodes.add(it.node()));
    // A host that is replaced in place leaves first, and must work at the end.
    nodes.removeAll(joiningNodes());
    return nodes;
  }

  /// Nodes that only have to work at the final check.
  public Set<String> joiningNodes() {
    return joining.stream().map(nodeNames).collect(Collectors.toSet());
  }
}

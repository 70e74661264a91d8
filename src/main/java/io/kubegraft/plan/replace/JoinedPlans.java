package io.kubegraft.plan.replace;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The two plans of a {@link Replacement} as one.
final class JoinedPlans {
  private JoinedPlans() {}

  /// Both as one plan: what comes second waits for all of the first. What both would bring up to
  /// date is so only once, at the end, and not at all where it then is as it was.
  ///
  /// @param now the cluster before both
  static Plan of(Plan first, Plan second, ClusterState now) {
    List<Refusal> refusals = all(first, second, Plan::refusals);
    List<LeftOut> leftOut = all(first, second, Plan::leftOut);
    if (!refusals.isEmpty() || !leftOut.isEmpty()) {
      return new Plan(List.of(), refusals, leftOut, List.of(), new TreeSet<>());
    }
    Map<String, Step> later = new HashMap<>();
    second.steps().forEach(step -> later.put(step.id(), step));
    Set<String> back = clientUrls(second);
    Map<String, List<String>> dropped = new HashMap<>();
    List<Step> steps = new ArrayList<>();
    for (Step step : first.steps()) {
      List<String> after =
          step.after().stream()
              .flatMap(id -> dropped.getOrDefault(id, List.of(id)).stream())
              .distinct()
              .toList();
      boolean again =
          Optional.ofNullable(later.get(step.id())).filter(it -> doesAll(it, step)).isPresent();
      if (isUpdate(step.action())
          && (again
              || second.leavers().contains(step.host())
              || isUndone(step.action(), back, now))) {
        dropped.put(step.id(), after);
        later.computeIfPresent(step.id(), (_, same) -> same.with(action(step, same)));
      } else {
        steps.add(step.with(step.id(), after));
      }
    }
    Set<String> waitedFor = new HashSet<>();
    steps.forEach(step -> waitedFor.addAll(step.after()));
    List<String> ends = steps.stream().map(Step::id).filter(id -> !waitedFor.contains(id)).toList();
    Set<String> taken = new HashSet<>(steps.stream().map(Step::id).toList());
    Map<String, String> ids = new HashMap<>();
    for (Step planned : second.steps()) {
      Step step = asItIs(later.getOrDefault(planned.id(), planned), now);
      // Both may change kubeadm-config: two steps, two names.
      String id = taken.contains(step.id()) ? step.id() + "/again" : step.id();
      ids.put(step.id(), id);
      steps.add(
          step.with(
              id,
              step.after().isEmpty()
                  ? ends
                  : step.after().stream().map(it -> ids.getOrDefault(it, it)).toList()));
    }
    SortedSet<String> opens = new TreeSet<>(first.opens());
    opens.addAll(second.opens());
    return new Plan(steps, List.of(), List.of(), all(first, second, Plan::notes), opens);
  }

  /// Of the members that a plan adds.
  static Set<String> clientUrls(Plan plan) {
    return plan.steps().stream()
        .flatMap(step ->
            step.action() instanceof EtcdAction.AddLearner learner
                ? Stream.of(learner.clientUrl())
                : Stream.empty())
        .collect(Collectors.toSet());
  }

  /// Whether an API server would only forget members that come back at the same addresses.
  private static boolean isUndone(Action action, Set<String> back, ClusterState now) {
    if (!(action instanceof ControlPlaneAction.UpdateApiServer update)) {
      return false;
    }
    Set<String> there = etcdServers(update.nodeName(), now);
    Set<String> shall = Set.copyOf(update.etcdServers());
    return there.size() > shall.size()
        && there.containsAll(shall)
        && there.stream().allMatch(url -> shall.contains(url) || back.contains(url));
  }

  /// An API server that lists in the end whom it has listed all along is not restarted.
  private static Step asItIs(Step step, ClusterState now) {
    return step.disrupts() instanceof Disruption.Restarts
            && step.action() instanceof ControlPlaneAction.UpdateApiServer update
            && etcdServers(update.nodeName(), now).equals(Set.copyOf(update.etcdServers()))
        ? new Step(
            step.id(),
            step.part(),
            step.host(),
            step.after(),
            Disruption.none(),
            "only checked: it already lists these members. Its certificate is reissued if it lacks a name",
            step.action())
        : step;
  }

  private static Set<String> etcdServers(String node, ClusterState state) {
    return state.api().servers().stream()
        .filter(server -> server.node().equals(node))
        .flatMap(server -> server.etcdServers().stream())
        .collect(Collectors.toSet());
  }

  /// Whether a later step leaves nothing to the earlier one: a certificate alone is made without a
  /// restart, and leaves the members of etcd as they are.
  private static boolean doesAll(Step later, Step earlier) {
    return earlier.disrupts() instanceof Disruption.None
        || later.disrupts() instanceof Disruption.Restarts;
  }

  /// Whether it writes just what follows from who is there, whole.
  private static boolean isUpdate(Action action) {
    return action instanceof ControlPlaneAction.UpdateApiServer
        || action instanceof ControlPlaneAction.UpdateProxy
        || action instanceof EtcdAction.PeerList;
  }

  /// The later one, with the names that the earlier one would have brought.
  private static Action action(Step earlier, Step later) {
    return earlier.action() instanceof ControlPlaneAction.UpdateApiServer old
            && later.action() instanceof ControlPlaneAction.UpdateApiServer update
        ? new ControlPlaneAction.UpdateApiServer(
            update.nodeName(),
            update.etcdServers(),
            Stream.concat(old.sans().stream(), update.sans().stream()).distinct().sorted().toList())
        : later.action();
  }

  private static <T> List<T> all(Plan first, Plan second, Function<Plan, List<T>> part) {
    return Stream.concat(part.apply(first).stream(), part.apply(second).stream())
        .distinct()
        .toList();
  }
}

package io.kubegraft.view.plan;

import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.view.text.Names;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// A plan in one line of numbers.
///
/// @param add hosts that become what they are not yet
/// @param change hosts that are part of the cluster already and get something changed
/// @param remove hosts that leave the cluster; one that only leaves etcd is changed
/// @param kubernetes the version that an upgrade ends at
/// @param deed what it does, where numbers of hosts would not tell
public record PlanSummary(
    int add,
    Roles added,
    int change,
    int remove,
    Roles removed,
    Optional<String> kubernetes,
    Optional<String> deed) {
  public static PlanSummary of(Plan plan) {
    return new PlanSummary(
        plan.newcomers().size(),
        new Roles(
            hosts(plan, action -> action.has(Effect.JoinsWorker.class)),
            hosts(plan, action -> action.has(Effect.JoinsControlPlane.class)),
            hosts(plan, PlanSummary::addsMember)),
        plan.changed().size(),
        plan.leavers().size(),
        new Roles(
            hosts(plan, action -> leaves(action, false)),
            hosts(plan, action -> leaves(action, true)),
            hosts(plan, action -> action.has(Effect.RemovesMember.class))),
        plan.steps().stream()
            .filter(
                step -> step.part().phase() != Phase.PREPARE && step.part().phase() != Phase.REBOOT)
            .flatMap(step -> step.action().targetVersion().stream())
            .reduce((_, last) -> last),
        deed(plan));
  }

  private static Optional<String> deed(Plan plan) {
    if (plan.steps().stream().anyMatch(step -> step.part().phase().resets())) {
      return Optional.of("destroy the cluster on " + Names.count(plan.leavers().size(), "host"));
    }
    String changed = Names.count(plan.changed().size(), "host");
    Map<String, Set<String>> hostsByKind =
        plan.steps().stream()
            .collect(
                Collectors.groupingBy(
                    step -> step.action().kind(),
                    Collectors.mapping(Step::host, Collectors.toSet())));
    for (Step step : plan.steps().reversed()) {
      int ofKind = hostsByKind.getOrDefault(step.action().kind(), Set.of()).size();
      Optional<String> summary =
          step.action()
              .planSummary(new Action.Extent(step.host(), changed, Names.count(ofKind, "host")));
      if (summary.isPresent()) {
        return summary;
      }
    }
    return Optional.empty();
  }

  private static boolean addsMember(Action action) {
    return action.has(Effect.AddsLearner.class)
        || action
            .effect(Effect.JoinsControlPlane.class)
            .filter(Effect.JoinsControlPlane::addsMember)
            .isPresent();
  }

  private static boolean leaves(Action action, boolean asControlPlane) {
    return (asControlPlane && action.has(Effect.Demotes.class))
        || action
            .effect(Effect.DeletesNode.class)
            .filter(node -> node.controlPlane() == asControlPlane)
            .isPresent();
  }

  private static Set<String> hosts(Plan plan, Predicate<Action> kind) {
    return plan.steps().stream()
        .filter(step -> kind.test(step.action()))
        .map(Step::host)
        .collect(Collectors.toUnmodifiableSet());
  }

  public String inWords() {
    if (deed.isPresent()) {
      return deed.get();
    }
    if (kubernetes.isPresent()) {
      return "upgrade Kubernetes to " + kubernetes.get() + " on " + Names.count(change, "host");
    }
    List<String> adding = added.counts();
    // What there is most to say of comes first, never a zero.
    String first =
        adding.isEmpty()
            ? add == 0 ? "" : Names.count(add, "host") + " to add, "
            : String.join(", ", adding) + " to add, ";
    if (!first.isEmpty() || change > 0) {
      first += (change == 0 ? "0" : Names.count(change, "host")) + " to change, ";
    }
    return first.isEmpty() && remove == 0
        ? "nothing to add, change or remove"
        : first + removing() + " to remove";
  }

  /// Hosts that are no nodes any more and only have to be cleaned have no role.
  private String removing() {
    List<String> leaving = removed.counts();
    if (leaving.isEmpty()) {
      return remove == 0 ? "0" : Names.count(remove, "host");
    }
    return String.join(" and ", leaving);
  }

  /// The same, with the hosts that can't be had.
  public String inWords(int leftOut) {
    return inWords() + (leftOut == 0 ? "" : "; " + Names.count(leftOut, "host") + " skipped");
  }
}

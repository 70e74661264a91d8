package io.kubegraft.view.plan;

import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.BackupAction;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.CreateAction;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.RebootAction;
import io.kubegraft.plan.step.Reconfigure;
import io.kubegraft.plan.step.RemovalAction;
import io.kubegraft.plan.step.StageAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StoreAction;
import io.kubegraft.plan.step.TurnAction;
import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.view.text.Names;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
            hosts(plan, Action.Join.class::isInstance),
            hosts(plan, action -> action.controlPlaneJoin().isPresent()),
            hosts(plan, PlanSummary::addsMember)),
        plan.changed().size(),
        plan.leavers().size(),
        new Roles(
            hosts(plan, action -> leaves(action, false)),
            hosts(plan, action -> leaves(action, true)),
            hosts(plan, RemovalAction.RemoveMember.class::isInstance)),
        plan.steps().stream()
            .flatMap(step ->
                switch (step.action()) {
                  case UpgradeAction upgrade when step.part().phase() != Phase.PREPARE ->
                      Stream.of(upgrade.version());
                  case TurnAction turn
                      when step.part().phase() != Phase.REBOOT
                          && step.part().phase() != Phase.DRAINED_SETTINGS ->
                      Stream.of(turn.version());
                  default -> Stream.<String>empty();
                })
            .reduce((_, last) -> last),
        deed(plan));
  }

  private static Optional<String> deed(Plan plan) {
    if (plan.steps().stream().anyMatch(step -> step.part().phase().resets())) {
      return Optional.of("destroy the cluster on " + Names.count(plan.leavers().size(), "host"));
    }
    return plan.steps().reversed().stream()
        .flatMap(step ->
            switch (step.action()) {
              case StageAction.End end ->
                  Stream.of(
                      "stage "
                          + Names.count(plan.changed().size(), "host")
                          + " for "
                          + end.version());
              case CreateAction.HandOver last -> Stream.of(last.summary());
              case Reconfigure change when change.mode() != Reconfigure.Mode.NEW_NODE ->
                  Stream.of(
                      (change.change().isEmpty() ? "roll back" : "change")
                          + " settings on "
                          + Names.count(plan.changed().size(), "host"));
              case BackupAction.Take _ -> Stream.of("back up the cluster");
              case BackupAction.End _ -> Stream.of("restore the whole cluster from a backup");
              case StoreAction.Compact _ -> Stream.of("defragment etcd");
              case StoreAction.Rebuilt _ ->
                  Stream.of("rebuild the etcd member on " + step.host() + "");
              case RebootAction.Reboot _ ->
                  Stream.of(
                      "reboot "
                          + Names.count(
                              hosts(plan, RebootAction.Reboot.class::isInstance).size(), "host"));
              default -> Stream.<String>empty();
            })
        .findFirst();
  }

  private static boolean addsMember(Action action) {
    return action instanceof EtcdAction.AddLearner
        || action
            .controlPlaneJoin()
            .filter(ControlPlaneAction.JoinControlPlane::stacked)
            .isPresent();
  }

  private static boolean leaves(Action action, boolean asControlPlane) {
    return switch (action) {
      case RemovalAction.Demote _ -> asControlPlane;
      case RemovalAction.DeleteNode node -> node.controlPlane() == asControlPlane;
      case RemovalAction.ForgetNode node -> node.controlPlane() == asControlPlane;
      default -> false;
    };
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

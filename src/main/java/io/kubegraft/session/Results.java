package io.kubegraft.session;

import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.Handling;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.run.Event;
import io.kubegraft.run.Runner.HostEnd;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// From how each host and step ended to how the run did, and to the exit code.
public final class Results {
  private Results() {}

  /// @param undone the steps that were not done, by id
  static Event.RunResult of(
      Map<String, HostEnd> ends, Plan plan, Set<String> undone, Set<String> opened, Duration took) {
    List<String> grafted = new ArrayList<>();
    List<String> removed = new ArrayList<>();
    List<String> failed = new ArrayList<>();
    List<String> unfinished = new ArrayList<>();
    List<String> behind = new ArrayList<>();
    boolean done = false;
    // The final check's host may have no other step.
    Set<String> onlyChecked = new HashSet<>();
    plan.steps().forEach(step -> onlyChecked.add(step.host()));
    plan.steps().stream()
        .filter(step -> step.part().phase() != Phase.RECHECK)
        .forEach(step -> onlyChecked.remove(step.host()));
    boolean news = hasNews(plan, undone);
    for (var end : ends.entrySet()) {
      String host = end.getKey();
      boolean newcomer = plan.newcomers().contains(host);
      boolean leaver = plan.leavers().contains(host);
      boolean serves =
          plan.steps().stream()
              .filter(step ->
                  step.host().equals(host)
                      && step.action().handling().purpose() == Handling.Purpose.CHANGES_HOST)
              .noneMatch(step -> undone.contains(step.id()));
      boolean all = end.getValue() == HostEnd.GRAFTED;
      if (newcomer && serves) {
        grafted.add(host);
      }
      boolean out = leaver && isOut(host, plan, undone);
      if (out) {
        removed.add(host);
      }
      if (end.getValue() == HostEnd.FAILED) {
        failed.add(host);
      } else if ((newcomer && !serves) || (leaver && !all)) {
        unfinished.add(host);
      } else if (!all && news) {
        behind.add(host);
      }
      done |= (all && !onlyChecked.contains(host)) || (newcomer && serves) || out;
    }
    Event.Outcome outcome;
    if (ends.containsValue(HostEnd.INTERRUPTED)) {
      outcome = Event.Outcome.INTERRUPTED;
    } else if (ends.containsValue(HostEnd.STOPPED) && failed.isEmpty()) {
      outcome = Event.Outcome.STOPPED;
    } else if (ends.values().stream().allMatch(end -> end == HostEnd.GRAFTED)
        && plan.leftOut().isEmpty()) {
      outcome = Event.Outcome.DONE;
    } else {
      outcome = done ? Event.Outcome.PARTIAL : Event.Outcome.FAILED;
    }
    return new Event.RunResult(
        outcome, grafted, removed, failed, unfinished, behind, List.copyOf(opened), took);
  }

  /// Whether hosts that were not brought up to date lack anything: they follow control planes and
  /// members that come and go. Where none of those has come or gone yet they are as they should be.
  private static boolean hasNews(Plan plan, Set<String> undone) {
    List<Step> changes =
        plan.steps().stream().filter(step -> changesServers(step.action())).toList();
    return changes.isEmpty() || changes.stream().anyMatch(step -> !undone.contains(step.id()));
  }

  private static boolean changesServers(Action action) {
    return action.has(Effect.JoinsControlPlane.class)
        || action.has(Effect.Demotes.class)
        || action.has(Effect.PromotesLearner.class)
        || action.has(Effect.RemovesMember.class)
        || action
            .effect(Effect.DeletesNode.class)
            .filter(Effect.DeletesNode::controlPlane)
            .isPresent();
  }

  /// Whether a host's node is deleted and its member removed, or were before.
  private static boolean isOut(String host, Plan plan, Set<String> undone) {
    boolean resets = plan.steps().stream().anyMatch(step -> step.part().phase().resets());
    return plan.steps().stream()
        .filter(step -> step.host().equals(host))
        .filter(step ->
            resets
                || step.action().has(Effect.DeletesNode.class)
                || step.action().has(Effect.RemovesMember.class))
        .noneMatch(step -> undone.contains(step.id()));
  }

  /// @param detailed whether something to do is told by an exit code of its own
  public static int exitCode(Plan plan, boolean detailed) {
    if (!plan.refusals().isEmpty()) {
      return ExitCode.REFUSED;
    }
    if (!plan.leftOut().isEmpty()) {
      return ExitCode.PARTIAL;
    }
    return detailed && !plan.steps().isEmpty() ? ExitCode.CHANGES : ExitCode.OK;
  }

  /// Of a run that was ended for a reason of its own: nobody interrupted it.
  static int exitCodeStopped(Event.RunResult result) {
    return switch (result.outcome()) {
      case DONE -> ExitCode.OK;
      case PARTIAL -> ExitCode.PARTIAL;
      case FAILED -> ExitCode.FAILED;
      case STOPPED -> ExitCode.STOPPED;
      case INTERRUPTED ->
          result.grafted().isEmpty() && result.removed().isEmpty()
              ? ExitCode.FAILED
              : ExitCode.PARTIAL;
    };
  }

  public static int exitCode(Event.RunResult result) {
    return switch (result.outcome()) {
      case DONE -> ExitCode.OK;
      case PARTIAL -> ExitCode.PARTIAL;
      case FAILED -> ExitCode.FAILED;
      case INTERRUPTED -> ExitCode.INTERRUPTED;
      case STOPPED -> ExitCode.STOPPED;
    };
  }
}

package io.kubegraft.plan;

import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.BackupAction;
import io.kubegraft.plan.step.RemovalAction;
import io.kubegraft.plan.step.Step;
import java.util.List;
import java.util.function.UnaryOperator;

/// What of a plan must be the same for two plans to be the same, in plain texts that can be kept
/// and compared another day. Reasons and notes are not in it, and the order in which steps wait for
/// each other only where hosts both come and go: which of them is first is not to change unseen.
///
/// @param refused why nothing may be done
public record PlanFingerprint(List<Item> steps, List<String> refused, List<Out> leftOut) {
  public PlanFingerprint {
    steps = List.copyOf(steps);
    refused = List.copyOf(refused);
    leftOut = List.copyOf(leftOut);
  }

  /// A step.
  ///
  /// @param id unique in its plan
  /// @param headline what it does, in short
  /// @param what the same, whole
  /// @param content all that it will do, to the last file: compared, not shown
  public record Item(String id, String host, String headline, String what, String content) {}

  /// A host that gets nothing.
  public record Out(String host, String what) {}

  public static PlanFingerprint of(Plan plan) {
    return of(plan, UnaryOperator.identity());
  }

  /// @param digest makes something short of a content
  public static PlanFingerprint of(Plan plan, UnaryOperator<String> digest) {
    boolean ordered = !plan.newcomers().isEmpty() && !plan.leavers().isEmpty();
    return new PlanFingerprint(
        plan.steps().stream().map(step -> item(step, ordered, digest)).toList(),
        plan.refusals().stream().map(refusal -> refusal.what()).toList(),
        plan.leftOut().stream().map(left -> new Out(left.host(), left.what())).toList());
  }

  private static Item item(Step step, boolean ordered, UnaryOperator<String> digest) {
    Action action = step.action();
    String content = CanonicalText.of(compared(action));
    return new Item(
        step.id(),
        step.host(),
        action.headline(),
        action.inWords(),
        digest.apply(ordered ? content + step.after().stream().sorted().toList() : content));
  }

  private static Object compared(Action action) {
    return switch (action) {
      // What a host is held against has measurements in it that are others at every look, such as
      // the
      // distance of two clocks. What came of them is in the plan: what is mended, who is left out.
      case Action.Prepare prepare -> prepare.mends();
      // Other nodes may come and go before a saved plan is applied.
      case RemovalAction.CleanHost clean -> List.of(clean.nodeName(), clean.caFingerprint());
      // These have the time at which the plan was made.
      case BackupAction.Stage stage ->
          List.of(stage.mark().backup(), stage.mark().peers(), stage.bump(), stage.kept());
      case BackupAction.Swap _ -> List.of();
      // Pods come and go all the time.
      case BackupAction.StopPods _, BackupAction.AwaitPods _ -> List.of();
      case BackupAction.Take take when take.stamp().isPresent() ->
          List.of(take.hosts(), take.folder(), take.series());
      default -> action;
    };
  }
}

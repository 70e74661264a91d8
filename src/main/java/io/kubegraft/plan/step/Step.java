package io.kubegraft.plan.step;

import io.kubegraft.plan.step.Handling.Lane;
import java.util.List;

/// One step of a plan: a value, printed, stored and carried out as it stands.
///
/// @param id `KIND/HOST`, unique in its plan: `KIND/HOST/2` is the second of its kind
/// @param part of the plan, under whose heading it is shown
/// @param host inventory name of the host that it changes
/// @param after ids of the steps that must have been done before
/// @param why the reason that it is in the plan
public record Step(
    String id,
    Part part,
    String host,
    List<String> after,
    Disruption disrupts,
    String why,
    Action action) {
  /// In what a step says when it is done: the operator should read what follows, also of a step
  /// that is one of many.
  public static final String NOTE = " Note: ";

  public Step {
    after = List.copyOf(after);
  }

  /// A step's result, followed by anything that the summary must show.
  public static String withNotes(String done, List<String> notes) {
    return notes.isEmpty() ? done : done + "." + NOTE + String.join("; ", notes);
  }

  public Step with(Action other) {
    return new Step(id, part, host, after, disrupts, why, other);
  }

  public Step with(String otherId, List<String> otherAfter) {
    return new Step(otherId, part, host, otherAfter, disrupts, why, action);
  }

  public Lane lane() {
    Lane lane = action.handling().lane();
    if (lane == Lane.ALONE_IF_IT_DISRUPTS) {
      return disruptsSomething() ? Lane.ALONE : Lane.OPEN;
    }
    return lane;
  }

  /// The components that it restarts on its own host.
  public List<String> restarted() {
    return disrupts instanceof Disruption.Restarts(List<String> components, String where)
            && where.equals(host)
        ? components
        : List.of();
  }

  public boolean restartsKubelet() {
    return restarted().contains(Disruption.Restarts.KUBELET)
        || action.has(Effect.RestartsKubelet.class);
  }

  public boolean restartsComponents() {
    return !restarted().isEmpty() || action.has(Effect.RestartsKubelet.class);
  }

  public boolean drains() {
    return action.has(Effect.Drains.class);
  }

  public boolean disruptsSomething() {
    return !(disrupts instanceof Disruption.None);
  }
}

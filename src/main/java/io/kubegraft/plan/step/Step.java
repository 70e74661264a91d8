package io.kubegraft.plan.step;

import java.util.List;

/// One step of a plan: a value, printed, stored and carried out as it stands.
///
/// @param id `KIND/HOST`, unique in its plan: `KIND/HOST/2` is the second of its kind
/// @param host inventory name of the host that it changes
/// @param after ids of the steps that must have been done before
/// @param why the reason that it is in the plan
public record Step(
    String id, String host, List<String> after, Disruption disrupts, String why, Action action) {
  /// In what a step says when it is done: the operator should read what follows, also of a step
  /// that is one of many.
  public static final String NOTE = " Note: ";

  public Step {
    after = List.copyOf(after);
  }

  /// @param times how many of its kind this host has with this one
  static Step of(
      String host, Action action, int times, Disruption disrupts, String why, List<Step> after) {
    return new Step(
        action.kind() + "/" + host + (times == 1 ? "" : "/" + times),
        host,
        after.stream().map(Step::id).distinct().toList(),
        disrupts,
        why,
        action);
  }
}

package io.kubegraft.session;

import java.util.Optional;

/// What the operator must type before a plan is applied.
public sealed interface Confirmation {
  /// The plan changes nothing that runs.
  record None() implements Confirmation {}

  /// `yes`, or `--yes`.
  record Yes() implements Confirmation {}

  /// A name, or `--confirm NAME`: for a plan that discards data.
  ///
  /// @param of what has the name, such as `the cluster`
  /// @param contradiction the end of the sentence that refuses another name
  /// @param condition under which `--confirm` is advised
  /// @param shortName also accepted by `--confirm`, for existing scripts, but never advised
  record Name(
      String name, String of, String contradiction, String condition, Optional<String> shortName)
      implements Confirmation {
    public Name(String name, String of, String contradiction, String condition) {
      this(name, of, contradiction, condition, Optional.empty());
    }

    public boolean isConfirmedBy(String option) {
      return option.equals(name) || shortName.equals(Optional.of(option));
    }
  }
}

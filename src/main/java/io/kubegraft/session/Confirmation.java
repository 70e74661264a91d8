package io.kubegraft.session;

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
  record Name(String name, String of, String contradiction, String condition)
      implements Confirmation {}
}

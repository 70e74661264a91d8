package io.kubegraft.report;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// How a run ended, or that it hasn't.
public enum Ending {
  DONE("done"),
  PARTIAL("partly done"),
  FAILED("failed"),
  INTERRUPTED("interrupted"),
  STOPPED("stopped"),
  RUNNING("running"),
  /// Its process is gone and has not written how it ended.
  CUT_OFF("aborted"),
  /// It ended before its first step: the plan had changed, or another run had the lock.
  NOTHING("nothing done");

  private final String word;

  Ending(String word) {
    this.word = word;
  }

  /// For people.
  public String word() {
    return word;
  }

  /// For programs and for styles.
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  static Optional<Ending> of(String outcome) {
    return Arrays.stream(values()).filter(ending -> ending.id().equals(outcome)).findFirst();
  }
}

package io.kubegraft.diagram;

import java.util.Locale;

/// How a machine, or a part of it, is drawn. In the order of the legend.
public enum State {
  SERVING("healthy"),
  /// Not in the cluster yet; a plan adds it.
  PLANNED("to be added"),
  /// A run has started to add it and has not finished.
  WORKING("being added"),
  /// Part of the cluster still; a plan takes it out.
  LEAVING("to be removed"),
  /// It reports a problem, or a step on it failed.
  FAILED("not healthy"),
  /// It doesn't answer.
  OFF("no response"),
  /// Nothing was asked of it.
  UNKNOWN("not checked");

  private final String word;

  State(String word) {
    this.word = word;
  }

  /// For people, as the legend has it.
  public String word() {
    return word;
  }

  /// Its class in SVG and HTML: `serving`, `planned`, `working`, `leaving`, `failed`, `off`,
  /// `unknown`.
  public String css() {
    return name().toLowerCase(Locale.ROOT);
  }
}

package io.kubegraft.plan.step;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/// Many names in one line: how many, the first of them, and how many more there are.
public final class Many {
  public static final int ALL_UP_TO = 6;
  private static final int FIRST = 3;

  /// How many are shown where each has a line.
  public static final int LINES = 10;

  private Many() {}

  /// All of a few; of more the first three. In the order that they come.
  public static String names(Collection<String> names) {
    List<String> all = List.copyOf(names);
    return all.size() <= ALL_UP_TO
        ? String.join(", ", all)
        : String.join(", ", all.subList(0, FIRST)) + " and " + (all.size() - FIRST) + " more";
  }

  /// The first of them, each on an indented line of its own, for the end of a sentence.
  public static String lines(List<String> lines) {
    return lines.stream().limit(LINES).map(line -> "\n  " + line).collect(Collectors.joining())
        + (lines.size() > LINES ? "\n  and " + (lines.size() - LINES) + " more" : "");
  }
}

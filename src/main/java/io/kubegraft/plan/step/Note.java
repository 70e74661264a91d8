package io.kubegraft.plan.step;

import java.util.List;

/// What the operator should know and what changes nothing.
///
/// @param lines to be copied into a file as they are
public record Note(String sentence, List<String> lines) {
  public Note {
    lines = List.copyOf(lines);
  }

  public Note(String sentence) {
    this(sentence, List.of());
  }

  public String text() {
    return lines.isEmpty() ? sentence : sentence + "\n" + String.join("\n", lines);
  }
}

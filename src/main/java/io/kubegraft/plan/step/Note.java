package io.kubegraft.plan.step;

import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import java.util.List;
import java.util.stream.Stream;

/// What the operator should know and what changes nothing.
///
/// @param lines to be copied into a file as they are
/// @param next what the operator can do about it
public record Note(String sentence, List<String> lines, Next next) {
  public Note {
    lines = List.copyOf(lines);
  }

  public Note(String sentence, List<String> lines) {
    this(sentence, lines, Next.none());
  }

  public Note(String sentence) {
    this(sentence, List.of());
  }

  public String text() {
    return text(Operator.unknown());
  }

  public String text(Operator operator) {
    List<String> below = below(operator);
    return below.isEmpty() ? sentence : sentence + "\n" + String.join("\n", below);
  }

  /// All that follows the sentence.
  public List<String> below(Operator operator) {
    return Stream.concat(lines.stream(), next.inWords(operator).lines()).toList();
  }
}

package io.kubegraft.settings;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// One key that changes.
///
/// @param from its live value
/// @param original its value before kubegraft first set it
public record Edit(DesiredValue to, Optional<String> from, Optional<String> original) {
  public DesiredValue undo() {
    return to.with(from);
  }

  /// Whether it only writes or removes the component's default.
  boolean keepsEffectiveValue() {
    return to.isMetBy(from) || undo().isMetBy(to.value());
  }

  /// Hides these edits' secrets in what another program has printed.
  public static String mask(String text, List<Edit> edits) {
    return edits.stream()
        .filter(edit -> edit.to.secret())
        .flatMap(edit -> Stream.concat(edit.from.stream(), edit.to.value().stream()))
        .map(value -> value.replaceAll("^\"|\"$", ""))
        .filter(value -> !value.isEmpty())
        .reduce(
            DesiredValue.withoutLogins(text), (masked, value) -> masked.replace(value, "(hidden)"));
  }

  @Override
  public String toString() {
    return "%s: %s -> %s (%s)"
        .formatted(to.key(), to.show(from), to.show(to.value()), to.variable());
  }
}

package io.kubegraft.settings;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Its only key is the list of servers to which the root zone forwards.
record Corefile(String text) implements ConfigDocument {
  private static final Pattern FORWARD =
      Pattern.compile("(?m)^[ \\t]*forward[ \\t]+\\.[ \\t]+([^{#\\n]*[^{#\\s])");

  @Override
  public Optional<String> get(String key) {
    return Optional.of(forward().group(1).replaceAll("\\s+", " "));
  }

  @Override
  public Optional<String> with(String key, Optional<String> value) {
    if (text.lines().noneMatch(line -> line.matches("\\s*reload\\b.*"))) {
      throw new IllegalArgumentException("it lacks the reload plugin");
    }
    return Optional.of(
        text.substring(0, forward().start(1))
            + value.orElseThrow()
            + text.substring(forward().end(1)));
  }

  private MatchResult forward() {
    List<MatchResult> found =
        FORWARD
            .matcher(text)
            .results()
            .filter(line -> zoneAt(line.start()).matches("(dns://)?\\.(:53)?\\s*\\{"))
            .toList();
    if (found.size() != 1) {
      throw new IllegalArgumentException("its zone .:53 does not have exactly one `forward .`");
    }
    return found.getFirst();
  }

  /// The line that opens the outermost block around a position.
  private String zoneAt(int position) {
    String zone = "";
    int depth = 0;
    for (String line : text.substring(0, position).replaceAll("#.*", "").lines().toList()) {
      zone = depth == 0 ? line.strip() : zone;
      depth += line.replace("}", "").length() - line.replace("{", "").length();
    }
    return zone;
  }
}

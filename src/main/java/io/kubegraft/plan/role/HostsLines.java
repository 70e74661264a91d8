package io.kubegraft.plan.role;

import java.util.List;

/// Lines of an /etc/hosts.
public final class HostsLines {
  private HostsLines() {}

  /// @return addresses that the lines have for a name
  public static List<String> addresses(String name, List<String> lines) {
    return lines.stream()
        .map(line -> List.of(line.replaceFirst("#.*", "").strip().split("\\s+")))
        .filter(words -> words.stream().skip(1).anyMatch(name::equals))
        .map(List::getFirst)
        .distinct()
        .toList();
  }
}

package io.kubegraft.remote;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;

/// Hosts that somebody's ssh_config has by their names: whoever logs in by the name is led as it
/// says there.
public final class NamedHosts {
  private NamedHosts() {}

  /// @param config such as `~/.ssh/config`; none are named where there is no such file
  public static Set<String> in(Path config) throws IOException {
    if (!Files.isReadable(config)) {
      return Set.of();
    }
    return Files.readAllLines(config).stream()
        .map(line -> line.strip().split("[\\s=]+"))
        .filter(words -> words.length > 1 && words[0].equalsIgnoreCase("Host"))
        .flatMap(words -> Arrays.stream(words).skip(1))
        .map(name -> name.replace("\"", ""))
        .filter(name -> !name.matches(".*[*?!].*"))
        .collect(Collectors.toSet());
  }
}

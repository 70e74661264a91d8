package io.kubegraft.observe.host;

import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;

/// Asks a host which packages it can get, or has.
public final class PackageProbe {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private PackageProbe() {}

  /// @param packages `name=version`
  /// @return those of them
  public static Set<String> available(Host host, Collection<String> packages) {
    return host.must(
            Script.of("query the package manager", "observe/host/available.sh")
                .arguments(packages.stream().sorted().toList()),
            LIMIT)
        .lines()
        .filter(packages::contains)
        .collect(Collectors.toSet());
  }
}

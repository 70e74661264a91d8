package io.kubegraft.observe.host;

import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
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
            "# ask the package manager\nset -- "
                + Shell.words(packages.stream().sorted().toList())
                + "\n"
                + Script.named("available.sh"),
            LIMIT)
        .lines()
        .filter(packages::contains)
        .collect(Collectors.toSet());
  }
}

package io.kubegraft.observe.host;

import io.kubegraft.cluster.value.Reported;
import io.kubegraft.remote.Host;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/// Asks a host where a name leads, as its programs would: by /etc/hosts and DNS, in the host's own
/// order.
public final class NameProbe {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private NameProbe() {}

  /// @return addresses, each once; none if the host doesn't know the name
  public static List<String> addresses(Host host, String name) {
    return host.feed(
            """
            # where does this name lead?
            read -r name
            getent ahosts "$name"
            """,
            new ByteArrayInputStream((name + "\n").getBytes(StandardCharsets.UTF_8)),
            LIMIT)
        .stdout()
        .lines()
        .map(line -> line.split(" ", 2)[0])
        .filter(Reported::isAddress)
        .distinct()
        .toList();
  }
}

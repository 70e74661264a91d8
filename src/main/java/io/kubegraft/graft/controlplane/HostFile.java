package io.kubegraft.graft.controlplane;

import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/// Files that a container may have mounted by themselves: they are written into, not replaced, or
/// the container would go on with the old one.
final class HostFile {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private HostFile() {}

  /// As Kubespray names them.
  static void backup(Host host, String path) {
    host.must("cp -p %1$s \"%1$s.$(date -u +%%Y-%%m-%%d@%%H:%%M:%%S)~\"".formatted(path), LIMIT);
  }

  static void fill(Host host, String path, String text) {
    Output output =
        host.feed(
            """
            # write %1$s
            # Whole first, for the line may break.
            (umask 077 && cat >%1$s.kubegraft) && cat %1$s.kubegraft >%1$s &&
              { sync %1$s 2>/dev/null || true; } && rm %1$s.kubegraft
            """
                .formatted(path),
            new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)),
            LIMIT);
    if (!output.ok()) {
      throw output.failure(host.name());
    }
  }
}

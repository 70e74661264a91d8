package io.kubegraft.observe.host;

import io.kubegraft.remote.Host;
import java.time.Duration;
import java.util.List;

/// Asks a host's containerd which images it has whole. None where it can't tell.
public final class ImageProbe {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private ImageProbe() {}

  public static List<String> images(Host host) {
    return host.must(
            """
            # list images
            PATH=/usr/local/bin:/opt/bin:$PATH
            ctr -n k8s.io images check 2>/dev/null | while read -r ref _ _ status _; do
              case $ref:$status in sha256:*) ;; *:complete*) echo "$ref" ;; esac
            done
            exit 0
            """,
            LIMIT)
        .lines()
        .toList();
  }
}

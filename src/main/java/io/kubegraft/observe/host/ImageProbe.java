package io.kubegraft.observe.host;

import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;

/// Asks a host's containerd which images it has whole. None where it can't tell.
public final class ImageProbe {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private ImageProbe() {}

  public static List<String> images(Host host) {
    return host.must(Script.of("list images", "observe/host/images.sh"), LIMIT).lines().toList();
  }
}

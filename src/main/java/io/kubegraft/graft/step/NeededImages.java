package io.kubegraft.graft.step;

import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;

/// No static pod is stopped for an image that is not there. An earlier step has brought it, but a
/// kubelet that is short of disk space deletes what nothing uses.
public final class NeededImages {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private NeededImages() {}

  public static void demand(Host host, List<String> images) {
    List<String> there =
        host.must(Script.of("list images").then("ctr -n k8s.io images ls -q"), LIMIT)
            .lines()
            .toList();
    List<String> missing = images.stream().filter(image -> !there.contains(image)).toList();
    if (!missing.isEmpty()) {
      throw new StepException(
          Code.IMAGES,
          host.name()
              + ": nothing was restarted, because these images are missing: "
              + String.join(", ", missing),
          Next.on(host.name(), "df -h /var/lib/containerd")
              .as("a kubelet deletes unused images when the disk is 85 % full")
              .thenApply());
    }
  }
}

package io.kubegraft.observe.host;

import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.Optional;

/// Where a control plane has the patches that kubeadm puts onto its static pods.
public final class KubeadmPatches {
  private KubeadmPatches() {}

  /// Empty if that folder is not there.
  public static Optional<String> folderOn(Host host) {
    return host.must(
            Script.of("find kubeadm's patches", "observe/host/patches.sh")
                .then("[ ! -d \"$(patches_folder)\" ] || patches_folder"),
            Duration.ofSeconds(30))
        .lines()
        .findFirst();
  }
}

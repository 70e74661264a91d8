package io.kubegraft.observe.host;

import io.kubegraft.remote.Host;
import java.time.Duration;
import java.util.Optional;

/// Where a control plane has the patches that kubeadm puts onto its static pods.
public final class KubeadmPatches {
  private KubeadmPatches() {}

  /// Empty if that folder is not there.
  public static Optional<String> folderOn(Host host) {
    return host.must(
            "# find kubeadm's patches\n"
                + functions()
                + "[ ! -d \"$(patches_folder)\" ] || patches_folder",
            Duration.ofSeconds(30))
        .lines()
        .findFirst();
  }

  /// The shell function `patches_folder`.
  static String functions() {
    return Script.named("patches.sh");
  }
}

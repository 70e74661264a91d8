package io.kubegraft.plan.step;

import io.kubegraft.plan.step.UpgradeAction.ReleasedFile;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The binaries and images that this machine has for hosts of one architecture.
///
/// @param version of Kubernetes
/// @param directory on this machine
public record Bundle(
    String version, String directory, String architecture, Map<Use, List<ReleasedFile>> files) {
  /// Which hosts need a file.
  public enum Use {
    /// Every node, before it can import images.
    RUNTIME,
    NODE,
    CONTROL_PLANE,
    ETCD
  }

  public String platform() {
    return "linux/" + architecture;
  }

  public List<ReleasedFile> binaries(Collection<Use> uses) {
    return of(uses).filter(file -> file.image().isEmpty()).toList();
  }

  public List<ReleasedFile> images(Collection<Use> uses) {
    return of(uses).filter(file -> file.image().isPresent()).toList();
  }

  private Stream<ReleasedFile> of(Collection<Use> uses) {
    return uses.stream().sorted().flatMap(use -> files.getOrDefault(use, List.of()).stream());
  }
}

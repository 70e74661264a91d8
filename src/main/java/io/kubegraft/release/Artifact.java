package io.kubegraft.release;

import java.util.Optional;

/// A file that a new cluster needs besides Kubernetes and its [Companion]s.
public sealed interface Artifact {
  /// Where it is downloaded from; may have a login.
  String site();

  /// Its path in a directory of releases. It does not depend on a mirror.
  String place();

  default String fileName() {
    return place().substring(place().lastIndexOf('/') + 1);
  }

  /// An archive of binaries.
  ///
  /// @param path below the site
  /// @param sums what the makers add to the path for the file's checksum
  record Archive(String site, String path, String sums, String place) implements Artifact {}

  /// Kubernetes objects.
  ///
  /// @param pinned empty if kubegraft knows no checksum; its makers publish none
  record Manifest(String site, String path, Optional<Sha256> pinned, String place)
      implements Artifact {}

  /// A Helm chart. The repository's index has its address and checksum.
  record Chart(String site, String name, String version) implements Artifact {
    @Override
    public String place() {
      return "charts/%s-%s.tgz".formatted(name, version);
    }
  }

  record Image(String site, ImageReference reference, Architecture architecture)
      implements Artifact {
    @Override
    public String place() {
      return "images/linux-%s/%s.tar"
          .formatted(architecture, reference.toString().replaceAll("[/:@]", "_"));
    }
  }
}

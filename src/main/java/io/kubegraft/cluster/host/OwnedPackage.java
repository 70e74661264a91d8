package io.kubegraft.cluster.host;

import java.util.List;

/// A package by which a package manager put programs of Kubernetes on a node.
///
/// @param version exact, as the package manager has it
/// @param held whether it is kept at that version
/// @param files that a newcomer would otherwise get as copies
public record OwnedPackage(String name, String version, boolean held, List<String> files) {
  public OwnedPackage {
    files = List.copyOf(files);
  }

  public String nameAndVersion() {
    return name + "=" + version;
  }
}

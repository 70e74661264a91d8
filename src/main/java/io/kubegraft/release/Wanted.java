package io.kubegraft.release;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/// One file of a release that was asked for.
record Wanted(Version version, Architecture architecture, ReleaseFile file) {
  static List<Wanted> all(Collection<Version> versions, Collection<Architecture> architectures) {
    return versions.stream()
        .flatMap(
            version -> architectures.stream().flatMap(architecture -> all(version, architecture)))
        .toList();
  }

  static Stream<Wanted> all(Version version, Architecture architecture) {
    return Stream.of(ReleaseFile.values()).map(file -> new Wanted(version, architecture, file));
  }
}

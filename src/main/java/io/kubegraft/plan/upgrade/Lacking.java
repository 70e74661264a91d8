package io.kubegraft.plan.upgrade;

import io.kubegraft.release.Architecture;
import io.kubegraft.release.CompanionFile;
import java.util.List;

/// What the way needs, and the folder of releases has not got.
///
/// @param machines for which it is needed
public record Lacking(
    List<WantedVersion> releases, List<CompanionFile> companions, List<Architecture> machines) {
  public Lacking {
    releases = List.copyOf(releases);
    companions = List.copyOf(companions);
    machines = machines.stream().distinct().sorted().toList();
  }
}

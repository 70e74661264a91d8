package io.kubegraft.plan.step;

/// A part of a plan.
///
/// @param version of an upgrade, which has the same phases once more for each version on its way;
///   else empty
public record Part(Phase phase, String version) {
  public String title() {
    return version.isEmpty() ? phase.title() : phase.title() + " " + version;
  }
}

package io.kubegraft.release;

import java.util.List;

/// One file of a companion's release.
///
/// @param isImage whether it is a container image; else programs
/// @param isStatic whether it is the second archive of containerd, which needs no glibc
public record CompanionFile(
    Companion companion, Version version, boolean isImage, boolean isStatic) {
  public static CompanionFile programs(Companion companion, Version version) {
    return new CompanionFile(companion, version, false, false);
  }

  public static CompanionFile image(Companion companion, Version version) {
    return new CompanionFile(companion, version, true, false);
  }

  public static CompanionFile staticContainerd(Version version) {
    return new CompanionFile(Companion.CONTAINERD, version, false, true);
  }

  /// In a folder of releases, and on hosts.
  public String fileName() {
    return companion
        + (isStatic ? "-static-" : "-")
        + version
        + (isImage ? ".tar" : isArchive() ? ".tar.gz" : "");
  }

  /// runc is released as a bare program.
  boolean isArchive() {
    return !isImage && companion != Companion.RUNC;
  }

  /// What registries call its image; the first is as kubeadm writes it.
  public List<String> tags() {
    return companion == Companion.ETCD
        ? List.of(version.numbers() + "-0", version.toString(), version.numbers())
        : List.of(version.toString());
  }

  @Override
  public String toString() {
    return companion.title() + " " + version + (isImage ? " (image)" : isStatic ? " (static)" : "");
  }
}

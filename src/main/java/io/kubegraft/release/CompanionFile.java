package io.kubegraft.release;

/// One file of a companion's release.
///
/// @param isImage whether it is a container image; else programs
public record CompanionFile(Companion companion, Version version, boolean isImage) {
  public static CompanionFile programs(Companion companion, Version version) {
    return new CompanionFile(companion, version, false);
  }

  public static CompanionFile image(Companion companion, Version version) {
    return new CompanionFile(companion, version, true);
  }

  /// In a folder of releases, and on hosts.
  public String fileName() {
    return companion + "-" + version + (isImage ? ".tar" : isArchive() ? ".tar.gz" : "");
  }

  /// runc is released as a bare program.
  private boolean isArchive() {
    return !isImage && companion != Companion.RUNC;
  }

  /// Of its image, as kubeadm writes it.
  public String tag() {
    return companion == Companion.ETCD ? version.numbers() + "-0" : version.toString();
  }

  @Override
  public String toString() {
    return companion.title() + " " + version + (isImage ? " (image)" : "");
  }
}

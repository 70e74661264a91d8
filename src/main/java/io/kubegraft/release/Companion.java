package io.kubegraft.release;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// What a cluster runs beside Kubernetes, with versions of its own.
public enum Companion {
  ETCD("etcd"),
  CONTAINERD("containerd"),
  RUNC("runc"),
  COREDNS("CoreDNS");

  private final String title;

  Companion(String title) {
    this.title = title;
  }

  public static Optional<Companion> parse(String name) {
    return Arrays.stream(values()).filter(each -> each.title.equalsIgnoreCase(name)).findFirst();
  }

  /// As its makers write it.
  public String title() {
    return title;
  }

  /// As it is typed.
  @Override
  public String toString() {
    return title.toLowerCase(Locale.ROOT);
  }
}

package io.kubegraft.observe.host;

/// Where a host has containerd and runc, as shell functions: for those who look, and those who
/// change.
public final class RuntimeKind {
  private RuntimeKind() {}

  public static String functions() {
    return Script.named("runtime-kind.sh");
  }
}

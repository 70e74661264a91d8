package io.kubegraft.observe.host;

/// Where a host has its kubelet, kubeadm, containerd and runc, as shell functions: for those who
/// look, and those who change.
public final class RuntimeKind {
  private RuntimeKind() {}

  public static String functions() {
    return Script.named("runtime-kind.sh");
  }
}

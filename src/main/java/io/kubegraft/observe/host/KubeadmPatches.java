package io.kubegraft.observe.host;

/// Where a control plane has the patches that kubeadm puts onto its static pods.
public final class KubeadmPatches {
  private KubeadmPatches() {}

  /// The shell function `patches_folder`.
  public static String functions() {
    return Script.named("patches.sh");
  }
}

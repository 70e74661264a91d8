package io.kubegraft.layout;

/// A file of a new host, owned by root.
///
/// @param mode octal
public record LayoutFile(String path, String mode, String text) {
  public static final String KUBEADM_CONFIG = "/etc/kubernetes/kubeadm-config.yaml";
  public static final String KUBELET_CONFIG = "/etc/kubernetes/kubelet-config.yaml";
  public static final String CERTIFICATES = "/etc/kubernetes/ssl";
  public static final String ETCD_CERTIFICATES = "/etc/ssl/etcd/ssl";

  /// Without its text, which may hold a password.
  @Override
  public String toString() {
    return path;
  }
}

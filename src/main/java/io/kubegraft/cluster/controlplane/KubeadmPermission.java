package io.kubegraft.cluster.controlplane;

/// A role or binding that `kubeadm upgrade apply` would write anew, and that somebody has deleted
/// or changed.
///
/// @param what such as `RoleBinding kube-public/kubeadm:bootstrap-signer-clusterinfo`
/// @param phase of kubeadm, which writes it
public record KubeadmPermission(String what, boolean deleted, String phase) {
  public static final String OF_TOKENS = "bootstrap-token";
  public static final String OF_KUBEADM_CONFIG = "upload-config/kubeadm";
  public static final String OF_KUBELET_CONFIG = "upload-config/kubelet";

  /// Whether its phase can be left out: only kubeadm can convert an old format of kubeadm-config.
  public boolean canStay(ClusterSettings settings) {
    return !phase.equals(OF_KUBEADM_CONFIG) || !settings.configApiVersion().endsWith("/v1beta3");
  }
}

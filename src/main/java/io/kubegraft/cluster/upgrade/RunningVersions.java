package io.kubegraft.cluster.upgrade;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Which versions of Kubernetes' own images a cluster runs.
///
/// @param controlPlanes by node, those of its API server, controller manager and scheduler: one
///   version where all are alike
/// @param kubeProxy what its DaemonSet runs, not what is still on trial; empty where there is none
/// @param repository from where kubeadm takes images, such as `registry.k8s.io`
/// @param etcdRepository the same for etcd, where it runs that
/// @param etcdTag of its image there; empty if kubeadm-config leaves that to kubeadm
public record RunningVersions(
    Map<String, Set<String>> controlPlanes,
    Optional<String> kubeProxy,
    String repository,
    String etcdRepository,
    String etcdTag) {
  public RunningVersions {
    controlPlanes = Map.copyOf(controlPlanes);
  }

  public RunningVersions(
      Map<String, Set<String>> controlPlanes,
      Optional<String> kubeProxy,
      String repository,
      String etcdRepository) {
    this(controlPlanes, kubeProxy, repository, etcdRepository, "");
  }

  /// Whether all that kubeadm runs on a control plane is of that version.
  public boolean isAt(String node, String version) {
    return Set.of(version).equals(controlPlanes.getOrDefault(node, Set.of()));
  }
}

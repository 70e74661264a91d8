package io.kubegraft.plan.role;

import io.kubegraft.cluster.node.Node;

/// The label of a node that is changing between worker and control plane. It is set before the
/// first change on the host and removed after the last, so that the next run resumes the change.
public final class RoleChange {
  public static final String LABEL = "kubegraft.io/changing-role";

  /// kubeadm sets it on control planes, and load balancers skip a node that has it.
  public static final String NO_LOAD_BALANCERS =
      "node.kubernetes.io/exclude-from-external-load-balancers";

  private RoleChange() {}

  public static boolean isUnfinished(Node node) {
    return node.labels().containsKey(LABEL);
  }

  /// Whether the node is a control plane that is neither being promoted nor demoted.
  public static boolean isEstablishedControlPlane(Node node) {
    return node.controlPlane() && !isUnfinished(node);
  }

  /// Whether the node may have any part of a control plane.
  public static boolean mayBeControlPlane(Node node) {
    return node.controlPlane() || isUnfinished(node);
  }
}

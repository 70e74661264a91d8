package io.kubegraft.plan.role;

import io.kubegraft.cluster.controlplane.ControlPlaneModel;
import io.kubegraft.cluster.etcd.EtcdModel;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.step.Action;
import java.util.Optional;

/// A host that was found fit to become what the inventory wants, and what it is modelled on. It may
/// become a node, a member of etcd, or both at once.
///
/// @param node as what node; empty if it is none to be, or is one already
/// @param member as what member of etcd, if it is to become one and etcd runs on the hosts
/// @param stacked whether kubeadm is to make a new member of etcd beside its API server
public record Graft(
    HostSpec host,
    HostFacts facts,
    Action.Prepare prepare,
    Optional<AsNode> node,
    Optional<AsMember> member,
    boolean stacked) {

  /// @param controlPlane what the donor has beyond a node, if a control plane is to be made
  public record AsNode(HostSpec donor, NodeModel model, Optional<ControlPlaneModel> controlPlane) {}

  /// @param donor on whose host etcd is copied from
  public record AsMember(
      String name,
      String peerUrl,
      String clientUrl,
      HostSpec donor,
      EtcdModel model,
      Standing standing) {}

  /// What a newcomer to etcd is when the plan is made.
  public enum Standing {
    ABSENT,
    /// Added as a learner already, started or not.
    LEARNER,
    /// Added with a vote and never started, which is not how we do it, but at our newcomer's place.
    UNSTARTED_VOTER
  }

  public String name() {
    return host.name();
  }

  public boolean becomesControlPlane() {
    return node.flatMap(AsNode::controlPlane).isPresent();
  }

  /// Whether etcd grows by it.
  public boolean becomesMember() {
    return member.isPresent() || stacked;
  }

  public boolean becomesWorker() {
    return node.isPresent() && !becomesControlPlane();
  }
}

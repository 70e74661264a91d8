package io.kubegraft.plan.controlplane;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.ControlPlaneModel;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.role.Endpoint;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.role.NodeToBe;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The steps that make one host a control plane, beyond those of every node.
public final class ControlPlaneSteps {
  /// The kubeconfigs that `kubeadm join` writes, besides kubelet.conf, which is a step of its own.
  /// super-admin.conf comes from `kubeadm init` alone: only the first control plane has it.
  private static final Set<String> KUBECONFIGS =
      Set.of(
          "/etc/kubernetes/admin.conf",
          "/etc/kubernetes/controller-manager.conf",
          "/etc/kubernetes/scheduler.conf");

  private final ClusterSpec spec;
  private final ClusterState state;
  private final NodeToBe node;
  private final ControlPlaneModel model;

  public ControlPlaneSteps(
      ClusterSpec spec, ClusterState state, NodeToBe node, ControlPlaneModel model) {
    this.spec = spec;
    this.state = state;
    this.node = node;
    this.model = model;
  }

  public Step shared(StepList steps, Step files) {
    return steps
        .in(Phase.PREPARE)
        .add(
            node.host().name(),
            new ControlPlaneAction.CopyShared(
                node.donor().name(),
                node.from(),
                node.to(),
                model.shared().stream()
                    .filter(path -> !model.programs().contains(path))
                    .sorted()
                    .toList()),
            "all control planes must use the same keys and policies",
            List.of(files));
  }

  /// @param disrupts what it does to etcd, where that is kubeadm's
  /// @param ownNames names of the API that each host resolves to itself
  public Step join(
      StepList steps, Disruption disrupts, List<String> ownNames, Collection<Step> after) {
    ControlPlaneAction.JoinControlPlane join = join();
    return steps
        .in(Phase.CONTROL_PLANES)
        .add(
            node.host().name(),
            Newcomers.isPromoted(node.host(), state)
                ? new ControlPlaneAction.PromoteWorker(
                    join,
                    Endpoint.coordinator(spec, state),
                    node.own(node.model().kubeletServer()),
                    ownNames)
                : join,
            disrupts,
            "one control plane at a time, only while every API server and etcd member is healthy",
            after);
  }

  private ControlPlaneAction.JoinControlPlane join() {
    Map<String, String> servers = new TreeMap<>();
    model
        .servers()
        .forEach((path, server) -> {
          if (KUBECONFIGS.contains(path)) {
            servers.put(path, ownIfOneControlPlane(server));
          }
        });
    return new ControlPlaneAction.JoinControlPlane(
        state.api().coordinator(),
        node.donor().name(),
        node.host().nodeName(),
        node.ownAddress(),
        Endpoint.forJoining(spec, state),
        state.settings().caPin(),
        ignored(),
        node.labels(),
        node.taints(),
        servers,
        state.settings().certificatesDir(),
        !EtcdHosts.isExternal(state));
  }

  /// Since v2.31 Kubespray leaves a later control plane's admin.conf pointing to the first. A new
  /// one asks itself instead: it shall not need another host to be of use.
  private String ownIfOneControlPlane(String server) {
    String asked = HostPort.hostOfUrl(server);
    return state.nodes().stream()
            .anyMatch(live -> live.controlPlane() && live.addresses().contains(asked))
        ? HostPort.urlAt(node.ownAddress(), server)
        : node.own(server);
  }

  /// Also the check of images: those that run here were brought; kubeadm would miss CoreDNS, which
  /// need not run here. (The join also says that none is pulled, where its configuration can.)
  private List<String> ignored() {
    List<String> ignored = new ArrayList<>(node.ignored(state));
    ignored.add("ImagePull");
    return ignored;
  }
}

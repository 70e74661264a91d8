package io.kubegraft.plan.role;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.host.Tools;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Role;
import io.kubegraft.inventory.Taint;
import io.kubegraft.plan.host.Expectations;
import io.kubegraft.plan.host.Kernel;
import io.kubegraft.plan.step.Identity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// What a newcomer shall be as a node, worker or control plane.
///
/// @param from what the donor is called and reached by
/// @param to the same of the newcomer
/// @param taints that it keeps, as `key=value:Effect`
public record NodeToBe(
    HostSpec host,
    HostFacts facts,
    HostSpec donor,
    NodeModel model,
    boolean controlPlane,
    Identity from,
    Identity to,
    Map<String, String> labels,
    List<String> taints) {
  public NodeToBe {
    labels = Map.copyOf(labels);
    taints = List.copyOf(taints);
  }

  public static NodeToBe of(
      HostSpec host,
      HostFacts facts,
      HostSpec donor,
      NodeModel model,
      boolean controlPlane,
      ClusterState state) {
    // A promoted worker keeps its own labels and taints, and gets only those of its new role.
    boolean promoted = Newcomers.isPromoted(host, state);
    Stream<String> wished = host.taints().stream().filter(_ -> !promoted).map(NodeToBe::inWords);
    Stream<String> own =
        controlPlane ? ControlPlaneTaints.of(host, donor, state).stream() : Stream.empty();
    return new NodeToBe(
        host,
        facts,
        donor,
        model,
        controlPlane,
        HostIdentities.ofDonor(donor, state),
        HostIdentities.ofNewcomer(host, facts, state),
        promoted ? roleLabels(host, donor, state) : host.labels(),
        Stream.concat(wished, own).distinct().toList());
  }

  /// A host that still runs workloads must stay a target of their load balancers.
  private static Map<String, String> roleLabels(HostSpec host, HostSpec donor, ClusterState state) {
    Map<String, String> labels = new TreeMap<>(state.node(donor.nodeName()).orElseThrow().labels());
    labels
        .keySet()
        .removeIf(key ->
            !Node.CONTROL_PLANE_LABELS.contains(key)
                && (host.is(Role.WORKER) || !key.equals(RoleChange.NO_LOAD_BALANCERS)));
    return labels;
  }

  public static NodeToBe of(Graft graft, Graft.AsNode as, ClusterState state) {
    return of(
        graft.host(), graft.facts(), as.donor(), as.model(), as.controlPlane().isPresent(), state);
  }

  /// Where others reach its API server.
  public String ownAddress() {
    return host.ip().orElse(host.connectAddress());
  }

  /// A server that is the donor itself becomes the newcomer itself.
  public String own(String server) {
    return from.addresses().contains(HostPort.hostOfUrl(server))
        ? HostPort.urlAt(ownAddress(), server)
        : server;
  }

  /// What of kubeadm's preflight is left out: the manifests folder, which the donor's static pods
  /// fill before; conntrack, which is an optional package; and the judgement of the kernel, where a
  /// Ready node runs one of the same version.
  public List<String> ignored(ClusterState state) {
    List<String> ignored = new ArrayList<>();
    ignored.add("DirAvailable--etc-kubernetes-manifests");
    if (state.nodes().stream()
        .anyMatch(
            node -> node.ready().isHealthy() && Kernel.alike(node.kernel(), facts.kernel()))) {
      ignored.add("SystemVerification");
    }
    if (facts.missingTools().contains(Tools.CONNTRACK)) {
      ignored.add("FileExisting-conntrack");
    }
    // The fitness check has accepted a smaller control plane only if its donor is as small.
    if (controlPlane && !Expectations.Size.of(facts).equals(Expectations.Size.OF_CONTROL_PLANE)) {
      ignored.addAll(List.of("NumCPU", "Mem"));
    }
    return ignored;
  }

  private static String inWords(Taint taint) {
    return taint.key() + taint.value().map(value -> "=" + value).orElse("") + ":" + taint.effect();
  }
}

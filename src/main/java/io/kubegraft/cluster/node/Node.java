package io.kubegraft.cluster.node;

import io.kubegraft.cluster.value.Health;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A Node object.
///
/// @param taints as kubectl writes them: `key=value:Effect` or `key:Effect`
/// @param kernel `status.nodeInfo.kernelVersion`; the other facts likewise come from nodeInfo
/// @param podCidrs `spec.podCIDRs`: the blocks of addresses that the cluster gave it for pods
public record Node(
    String name,
    Set<String> addresses,
    Optional<String> internalIp,
    Health ready,
    boolean unschedulable,
    Map<String, String> labels,
    List<String> taints,
    String kubeletVersion,
    String containerRuntime,
    String architecture,
    String osImage,
    String kernel,
    String machineId,
    String systemUuid,
    Instant created,
    List<String> podCidrs) {
  public static final int KUBELET_PORT = 10250;

  /// One of them is enough.
  public static final List<String> CONTROL_PLANE_LABELS =
      List.of("node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master");

  public Node {
    addresses = Set.copyOf(addresses);
    labels = Map.copyOf(labels);
    taints = List.copyOf(taints);
    podCidrs = List.copyOf(podCidrs);
  }

  /// One without pod CIDRs.
  public Node(
      String name,
      Set<String> addresses,
      Optional<String> internalIp,
      Health ready,
      boolean unschedulable,
      Map<String, String> labels,
      List<String> taints,
      String kubeletVersion,
      String containerRuntime,
      String architecture,
      String osImage,
      String kernel,
      String machineId,
      String systemUuid,
      Instant created) {
    this(
        name,
        addresses,
        internalIp,
        ready,
        unschedulable,
        labels,
        taints,
        kubeletVersion,
        containerRuntime,
        architecture,
        osImage,
        kernel,
        machineId,
        systemUuid,
        created,
        List.of());
  }

  /// One that is still to come, of which no more is known.
  ///
  /// @param address by which it will be known
  public static Node toBe(
      String name,
      Optional<String> address,
      Map<String, String> labels,
      List<String> taints,
      String kubeletVersion) {
    return new Node(
        name,
        Set.copyOf(address.stream().toList()),
        address,
        Health.healthy(),
        false,
        labels,
        taints,
        kubeletVersion,
        "",
        "",
        "",
        "",
        "",
        "",
        Instant.EPOCH);
  }

  /// Whether Kubernetes itself sets and removes a taint, by the node's state.
  public static boolean isOfCondition(String taint) {
    return taint.startsWith("node.kubernetes.io/");
  }

  /// Whether kubeadm marked it as one: `master` up to 1.23, `control-plane` from 1.20 on.
  public boolean controlPlane() {
    return CONTROL_PLANE_LABELS.stream().anyMatch(labels::containsKey);
  }

  /// Its condition Ready for a sentence, in kubectl's words: `Ready`, `NotReady: why`.
  public String readiness() {
    return switch (ready) {
      case Health.Healthy _ -> "Ready";
      case Health.Unhealthy(String why, _) -> why.startsWith("NotReady") ? why : "NotReady: " + why;
      case Health.Unknown(String why) -> "NotReady: " + why;
    };
  }

  /// The roles as `kubectl get nodes` prints them.
  public String roles() {
    String prefix = "node-role.kubernetes.io/";
    String roles =
        labels.keySet().stream()
            .filter(label -> label.startsWith(prefix) && label.length() > prefix.length())
            .map(label -> label.substring(prefix.length()))
            .sorted()
            .reduce((left, right) -> left + "," + right)
            .orElse("");
    return roles.isEmpty() ? "<none>" : roles;
  }
}

package io.kubegraft.cluster.rolling;

import io.kubegraft.cluster.node.DaemonSet;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.value.Resources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// A pod, as far as it matters to whoever empties its node.
///
/// @param id another for each pod, also where the next one gets the same name
/// @param owner the controller that makes it anew when it is gone; empty if there is none
/// @param mirror whether it only shows a static pod
/// @param ended whether all that it was to do is done, or has failed for good
/// @param claims names of its PersistentVolumeClaims
/// @param scratch its emptyDir volumes: what is in them goes with the pod
/// @param needs what it asks for
/// @param tolerates keys of taints that it puts up with; `*` for all
/// @param selector labels that its node must have
/// @param nodes names of the only nodes that it may run on; empty if it is tied to none
/// @param affinity its required node affinity, of which one term must match; empty if it has none
public record PodInfo(
    String namespace,
    String name,
    String id,
    String node,
    Optional<Owner> owner,
    boolean mirror,
    boolean ended,
    List<String> claims,
    List<String> scratch,
    Resources needs,
    Set<String> tolerates,
    Map<String, String> selector,
    Set<String> nodes,
    List<DaemonSet.Term> affinity) {
  public PodInfo {
    claims = List.copyOf(claims);
    scratch = List.copyOf(scratch);
    tolerates = Set.copyOf(tolerates);
    selector = Map.copyOf(selector);
    nodes = Set.copyOf(nodes);
    affinity = List.copyOf(affinity);
  }

  /// @param kind such as ReplicaSet
  public record Owner(String kind, String name) {
    /// The name that people use: a Deployment's rather than its ReplicaSet's.
    public String workload() {
      return kind.equals("ReplicaSet") ? name.replaceFirst("-[^-]+$", "") : name;
    }
  }

  public String fullName() {
    return namespace + "/" + name;
  }

  /// What it is a pod of, as people call it: a Deployment rather than its ReplicaSet.
  public String workload() {
    return namespace + "/" + owner.map(Owner::workload).orElse(name);
  }

  /// What pods are pods of, and how many of each: `default/web (2)`, in order.
  public static List<String> workloads(List<PodInfo> pods) {
    Map<String, Integer> counts = new TreeMap<>();
    pods.forEach(pod -> counts.merge(pod.workload(), 1, Integer::sum));
    return counts.entrySet().stream()
        .map(each -> each.getKey() + (each.getValue() == 1 ? "" : " (" + each.getValue() + ")"))
        .toList();
  }

  /// Whether its node selector and required node affinity match a node.
  public boolean selects(Node candidate) {
    return candidate.labels().entrySet().containsAll(selector.entrySet())
        && (affinity.isEmpty() || affinity.stream().anyMatch(term -> term.matches(candidate)));
  }

  public boolean isOfDaemonSet() {
    return owner.filter(by -> by.kind().equals("DaemonSet")).isPresent();
  }

  /// Whether it is one of a number that its controller keeps ready, on whichever node.
  public boolean isReplica() {
    return owner
        .filter(by -> by.kind().equals("ReplicaSet") || by.kind().equals("StatefulSet"))
        .isPresent();
  }

  /// The workloads that a pod may belong to if only its `namespace/name` is known. A StatefulSet,
  /// DaemonSet or Job adds one segment to its own name, and a Deployment two.
  public static List<String> possibleWorkloads(String fullName) {
    String owner = withoutLastSegment(fullName);
    return List.of(owner, withoutLastSegment(owner));
  }

  private static String withoutLastSegment(String fullName) {
    return fullName.replaceFirst("-[^-/]+$", "");
  }
}

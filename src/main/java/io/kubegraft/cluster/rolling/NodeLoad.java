package io.kubegraft.cluster.rolling;

import io.kubegraft.cluster.node.Node;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// What a kubelet compares when it admits its pods. Amounts are by resource name: CPU in
/// thousandths, memory and storage in bytes.
///
/// @param pods without those that have finished
public record NodeLoad(
    Node node, Map<String, Long> capacity, Map<String, Long> allocatable, List<Admitted> pods) {
  public static final List<String> RESOURCES =
      List.of("pods", "cpu", "memory", "ephemeral-storage");

  /// @param sysctls the names of those that the pod sets
  public record Admitted(PodInfo pod, Map<String, Long> requests, List<String> sysctls) {}

  /// What is allocatable and not requested.
  public long free(String resource) {
    return allocatable.getOrDefault(resource, 0L)
        - pods.stream().mapToLong(it -> it.requests.getOrDefault(resource, 0L)).sum();
  }

  public List<PodInfo> podInfos() {
    return pods.stream().map(Admitted::pod).toList();
  }

  public NodeLoad only(Predicate<PodInfo> wanted) {
    return new NodeLoad(
        node, capacity, allocatable, pods.stream().filter(it -> wanted.test(it.pod)).toList());
  }
}

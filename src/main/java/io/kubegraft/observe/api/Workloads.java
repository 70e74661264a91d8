package io.kubegraft.observe.api;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.kubegraft.cluster.PodInfo;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// How many pods of ReplicaSets, StatefulSets and DaemonSets are ready.
public final class Workloads {
  private final KubernetesClient client;

  Workloads(KubernetesClient client) {
    this.client = client;
  }

  /// @param wanted how many its owner asks for now
  public record Replicas(int ready, int wanted) {}

  /// Of one that is gone none is wanted.
  public Replicas of(String namespace, PodInfo.Owner owner) {
    if (owner.kind().equals("DaemonSet")) {
      return Optional.ofNullable(
              client.apps().daemonSets().inNamespace(namespace).withName(owner.name()).get())
          .map(set -> set.getStatus())
          .map(status -> replicas(status.getNumberReady(), status.getDesiredNumberScheduled()))
          .orElseGet(() -> new Replicas(0, 0));
    }
    Optional<Replicas> found =
        owner.kind().equals("StatefulSet")
            ? Optional.ofNullable(
                    client
                        .apps()
                        .statefulSets()
                        .inNamespace(namespace)
                        .withName(owner.name())
                        .get())
                .map(set ->
                    replicas(set.getStatus().getReadyReplicas(), set.getSpec().getReplicas()))
            : Optional.ofNullable(
                    client.apps().replicaSets().inNamespace(namespace).withName(owner.name()).get())
                .map(set ->
                    replicas(set.getStatus().getReadyReplicas(), set.getSpec().getReplicas()));
    return found.orElseGet(() -> new Replicas(0, 0));
  }

  private static Replicas replicas(@Nullable Integer ready, @Nullable Integer wanted) {
    return new Replicas(ready == null ? 0 : ready, wanted == null ? 0 : wanted);
  }
}

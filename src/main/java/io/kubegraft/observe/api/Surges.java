package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kubegraft.problem.Next;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Gives a single-replica Deployment a second replica for a while. A label, set by the same write,
/// lets any later run scale it back. An annotation would be copied to its ReplicaSet, and stay.
public final class Surges {
  private static final String LABEL = "kubegraft.io/surged";

  private final KubernetesClient client;
  private final KubernetesClient once;
  private final Writes writes;
  private final Patches patches;

  Surges(KubernetesClient client, KubernetesClient once, Writes writes, Patches patches) {
    this.client = client;
    this.once = once;
    this.writes = writes;
    this.patches = patches;
  }

  /// @param deployment `namespace/name`
  public void begin(String deployment) {
    change(deployment, it -> isSurged(it) || !hasReplicas(it, 1) ? Map.of() : patch(it, "true", 2));
  }

  /// If its owner has scaled it meanwhile, that number stays.
  public void end(String deployment) {
    change(
        deployment,
        it ->
            isSurged(it)
                ? patch(it, null, hasReplicas(it, 2) ? 1 : it.getSpec().getReplicas())
                : Map.of());
  }

  /// Also those that a killed run has left.
  public void endAll() {
    client
        .apps()
        .deployments()
        .inAnyNamespace()
        .withLabel(LABEL)
        .list()
        .getItems()
        .forEach(it -> end(WorkloadReader.name(it)));
  }

  static boolean isSurged(Deployment deployment) {
    return FromApi.orEmpty(deployment.getMetadata().getLabels()).containsKey(LABEL);
  }

  private static boolean hasReplicas(Deployment deployment, int replicas) {
    return Objects.equals(deployment.getSpec().getReplicas(), replicas);
  }

  private static Map<String, ?> patch(Deployment read, @Nullable String label, int replicas) {
    return Map.of(
        "metadata",
        Map.of(
            "resourceVersion", read.getMetadata().getResourceVersion(),
            "labels", Collections.singletonMap(LABEL, label)),
        "spec",
        Map.of("replicas", replicas));
  }

  private void change(String deployment, Function<Deployment, Map<String, ?>> patch) {
    String[] name = deployment.split("/", 2);
    var resource = once.apps().deployments().inNamespace(name[0]).withName(name[1]);
    writes.to(
        "Deployment " + deployment,
        Next.kubectl("-n %s get deployment %s".formatted(name[0], name[1])),
        () ->
            Optional.ofNullable(resource.get())
                .map(patch)
                .filter(fields -> !fields.isEmpty())
                .ifPresent(fields -> patches.mergeIfThere(resource, fields)));
  }
}

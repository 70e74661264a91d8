package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kubegraft.problem.Next;
import java.util.Map;
import java.util.Optional;

/// The pods of a DaemonSet, replaced by new ones as `kubectl rollout restart` does it. What they
/// are replaced for is kept in their template, so that a later run knows whether it was done.
public final class Rollout {
  private static final String REASON = "kubegraft.io/started-for";

  private final KubernetesClient client;
  private final KubernetesClient once;
  private final Writes writes;
  private final Patches patches;
  private final String namespace;
  private final String name;

  Rollout(
      KubernetesClient client,
      KubernetesClient once,
      Writes writes,
      Patches patches,
      String namespace,
      String name) {
    this.client = client;
    this.once = once;
    this.writes = writes;
    this.patches = patches;
    this.namespace = namespace;
    this.name = name;
  }

  /// @param reason the same one begins nothing a second time
  public void begin(String reason) {
    writes.to(
        "DaemonSet " + namespace + "/" + name,
        Next.kubectl("-n " + namespace + " get daemonset " + name + " -o yaml"),
        () ->
            patches.merge(
                once.apps().daemonSets().inNamespace(namespace).withName(name),
                Map.of(
                    "spec",
                    Map.of(
                        "template",
                        Map.of("metadata", Map.of("annotations", Map.of(REASON, reason)))))));
  }

  /// Restarts a Deployment in the same namespace for the same reason, if it exists.
  ///
  /// @param variables new values for those environment variables that have a literal value
  public void restartController(String deployment, String reason, Map<String, String> variables) {
    writes.to(
        "Deployment " + namespace + "/" + deployment,
        Next.kubectl("-n " + namespace + " get deployment " + deployment + " -o yaml"),
        () -> {
          var resource = once.apps().deployments().inNamespace(namespace).withName(deployment);
          if (resource.get() != null) {
            resource.edit(found -> {
              var template = found.getSpec().getTemplate();
              template.getMetadata().getAnnotations().put(REASON, reason);
              template.getSpec().getContainers().stream()
                  .flatMap(container -> container.getEnv().stream())
                  .filter(variable ->
                      variable.getValue() != null && variables.containsKey(variable.getName()))
                  .forEach(variable -> variable.setValue(variables.get(variable.getName())));
              return found;
            });
          }
        });
  }

  /// What keeps the rollout from being complete. Pods of nodes that are not Ready are not waited
  /// for: they start anew with their node.
  public Optional<String> missing(String reason) {
    DaemonSet set = read();
    Map<String, String> template = set.getSpec().getTemplate().getMetadata().getAnnotations();
    if (template == null || !reason.equals(template.get(REASON))) {
      return Optional.of("the pods of " + name + " were not started for " + reason);
    }
    DaemonSetStatus status = set.getStatus();
    int all = number(status.getDesiredNumberScheduled());
    int updated = number(status.getUpdatedNumberScheduled());
    int away = number(status.getNumberUnavailable());
    boolean seen =
        status.getObservedGeneration() != null
            && status.getObservedGeneration() >= set.getMetadata().getGeneration();
    if (seen && updated >= all && away == 0) {
      return Optional.empty();
    }
    long silent = seen ? silentNodes() : 0;
    return seen && updated + silent >= all && away <= silent
        ? Optional.empty()
        : Optional.of(
            "%s: %d of %d pods are new, %d are not ready"
                .formatted(name, seen ? updated : 0, all, away));
  }

  private long silentNodes() {
    return Pages.of(client.nodes(), FromApi::node).stream()
        .filter(node -> !node.ready().isHealthy())
        .count();
  }

  public int pods() {
    return number(read().getStatus().getDesiredNumberScheduled());
  }

  private DaemonSet read() {
    return client.apps().daemonSets().inNamespace(namespace).withName(name).require();
  }

  private static int number(Integer value) {
    return value == null ? 0 : value;
  }
}

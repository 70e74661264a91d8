package io.kubegraft.observe.api;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Optional;

/// The leases by which kubelets and controllers show that they work.
public final class Leases {
  private final KubernetesClient client;

  Leases(KubernetesClient client) {
    this.client = client;
  }

  /// @param host name of its holder's
  /// @param renewed by its holder's clock
  public record Held(String host, Optional<Instant> renewed) {}

  public Optional<Held> ofNode(String node) {
    return named("kube-node-lease", node);
  }

  /// @param program `kube-controller-manager` or `kube-scheduler`
  public Optional<Held> ofProgram(String program) {
    return named("kube-system", program);
  }

  private Optional<Held> named(String namespace, String name) {
    return Optional.ofNullable(client.leases().inNamespace(namespace).withName(name).get())
        .map(lease -> lease.getSpec())
        .map(spec ->
            new Held(
                FromApi.text(spec.getHolderIdentity()).replaceFirst("_[^_]*$", ""),
                Optional.ofNullable(spec.getRenewTime()).map(ZonedDateTime::toInstant)));
  }
}

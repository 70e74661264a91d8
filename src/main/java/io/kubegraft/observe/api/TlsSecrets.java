package io.kubegraft.observe.api;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The Secrets of the type `kubernetes.io/tls`. Their keys are not kept.
public final class TlsSecrets {
  private final KubernetesClient client;

  TlsSecrets(KubernetesClient client) {
    this.client = client;
  }

  /// @param which is given a Secret's certificates, a PEM text in base64
  /// @return each as `namespace/name`
  public List<String> with(Predicate<String> which) {
    return Pages.of(
            client.secrets().inAnyNamespace().withField("type", "kubernetes.io/tls"),
            secret ->
                Optional.ofNullable(FromApi.orEmpty(secret.getData()).get("tls.crt"))
                    .filter(which)
                    .map(_ ->
                        secret.getMetadata().getNamespace() + "/" + secret.getMetadata().getName()))
        .stream()
        .flatMap(Optional::stream)
        .toList();
  }
}

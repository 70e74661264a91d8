package io.kubegraft.observe.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.cluster.value.Resources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RefusedEvictionTest {
  private static final PodInfo WEB =
      new PodInfo(
          "shop",
          "web-1",
          "u1",
          "node6",
          Optional.empty(),
          false,
          false,
          List.of(),
          List.of(),
          Resources.NONE,
          Set.of(),
          Map.of(),
          Set.of(),
          List.of());

  /// @param cause reason and message of the first cause
  private static RefusedEviction refused(int code, String message, String... cause) {
    StatusBuilder status = new StatusBuilder().withCode(code).withMessage(message);
    if (cause.length > 0) {
      status
          .withNewDetails()
          .addNewCause()
          .withReason(cause[0])
          .withMessage(cause[1])
          .endCause()
          .endDetails();
    }
    return RefusedEviction.of(WEB, new KubernetesClientException(status.build()));
  }

  @Test
  void aNamespaceThatDoesNotEndIsNamedWithTheCommandThatShowsWhy() {
    RefusedEviction held =
        refused(403, "forbidden", "NamespaceTerminating", "namespace shop is being terminated");

    assertThat(held.why()).contains("its namespace shop is still terminating");
    assertThat(held.look().hints().toString()).contains("get namespace shop -o yaml");
  }

  @Test
  void aWebhookThatRefusesIsNamed() {
    RefusedEviction held =
        refused(403, "admission webhook \"guard.example.com\" denied the request: no");

    assertThat(held.why()).contains("guard.example.com");
    assertThat(held.look().hints().toString()).contains("validatingwebhookconfigurations");
  }

  @Test
  void ofABudgetItsNumbersAreTold() {
    assertThat(refused(429, "Cannot evict pod", "DisruptionBudget", "web needs 2, has 2").why())
        .isEqualTo("web needs 2, has 2");
  }
}

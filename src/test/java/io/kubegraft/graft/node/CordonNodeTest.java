package io.kubegraft.graft.node;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.observe.api.AgainstFakeApi;
import io.kubegraft.plan.step.RemovalAction.Cordon;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CordonNodeTest extends AgainstFakeApi {
  @BeforeEach
  void aVolumeOnOneOfTwoNodes() {
    for (String name : List.of("a", "b")) {
      fake.put(
          "/api/v1/nodes/" + name,
          """
          {"metadata": {"name": "%1$s", "labels": {"host": "%1$s"},
            "creationTimestamp": "2020-01-01T00:00:00Z"},
           "spec": {"unschedulable": true}, "status": {}}
          """
              .formatted(name));
    }
    fake.put(
        "/api/v1/persistentvolumes/shelf",
        """
        {"metadata": {"name": "shelf"}, "spec": {"nodeAffinity": {"required": {"nodeSelectorTerms":
          [{"matchExpressions": [{"key": "host", "operator": "In", "values": ["a"]}]}]}}}}
        """);
  }

  private void verify(String node, String... known) {
    new CordonNode(api.pods(), api, new Cordon(node, List.of(known))).verify((_, _, _) -> {});
  }

  @Test
  void aVolumeThatCameAfterThePlanStopsTheRunBeforeTheDrain() {
    assertThatThrownBy(() -> verify("a")).hasMessageContaining("shelf (no claim)");
  }

  @Test
  void oneThatThePlanKnowsOrThatLiesElsewhereDoesNot() {
    assertThatCode(() -> verify("a", "shelf")).doesNotThrowAnyException();
    assertThatCode(() -> verify("b")).doesNotThrowAnyException();
  }
}

package io.kubegraft.plan.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.host.HostFacts.Leftovers;
import io.kubegraft.plan.host.Sample;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CleaningCheckTest {
  private static final String OURS = "11aa";

  private static Leftovers found(Optional<String> ca) {
    return Sample.facts(
            facts -> {
              facts.kubeletCa = ca;
              facts.files.add("/etc/kubernetes/kubelet.env");
            })
        .cluster();
  }

  @Test
  void podsOfAClusterThatNobodyKnowsAreNotRemoved() {
    assertThat(CleaningCheck.objection(found(Optional.empty()), true, OURS, false).orElseThrow())
        .contains("no file shows which cluster");
  }

  @Test
  void filesWithoutAClustersNameAreRemovedWhereNoPodsAre() {
    assertThat(CleaningCheck.objection(found(Optional.empty()), false, OURS, false)).isEmpty();
  }

  @Test
  void podsOfTheClusterThatTheHostLeavesAreRemovedAndThoseOfAnotherNever() {
    assertThat(CleaningCheck.objection(found(Optional.of(OURS)), true, OURS, false)).isEmpty();
    assertThat(
            CleaningCheck.objection(found(Optional.of("22bb")), false, OURS, false).orElseThrow())
        .contains("another cluster");
  }
}

package io.kubegraft.graft.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.observe.api.AgainstFakeApi;
import io.kubegraft.observe.api.FakeApi;
import io.kubegraft.plan.trial.Attempt;
import io.kubegraft.plan.trial.Verdict;
import io.kubegraft.plan.trial.Verdict.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SharedPodsTest extends AgainstFakeApi {
  /// The start of a pod that its kubelet ends with this reason.
  private Attempt ended(String node, String reason) {
    fake.beforeAnswer(call -> {
      if (call.startsWith("GET /api/v1/namespaces/kube-system/pods/")) {
        fake.put(
            call.substring("GET ".length()),
            """
            {"apiVersion": "v1", "kind": "Pod", "metadata": {},
             "status": {"phase": "Failed", "reason": "%s", "message": "so it says"}}
            """
                .formatted(reason));
      }
    });
    SharedPods pods = new SharedPods(api, Duration.ofMinutes(1), _ -> "pause");
    try (Probes.Pod pod = pods.start(ModelProbes.party(node), Optional.empty(), (_, _, _) -> {})) {
      return pod.start();
    }
  }

  private List<Finding> faults(String reasonOfSibling) {
    List<Attempt> starts = List.of(ended("node6", "StartError"), ended("node4", reasonOfSibling));
    return Verdict.of(starts, Set.of("node6"), false).faults();
  }

  @ParameterizedTest
  @ValueSource(strings = {"OutOfpods", "Evicted"})
  void aSiblingThatIsFullExcusesNoPodThatDoesNotStart(String reason) {
    assertThat(faults(reason)).extracting(Finding::node).containsExactly("node6");
  }

  @Test
  void aWebhookThatIsAwayForAMomentIsWaitedFor() {
    AtomicInteger tries = new AtomicInteger();
    fake.refusing(call ->
        Optional.of(new FakeApi.Refusal(500, 0, "failed calling webhook"))
            .filter(_ -> call.matches("POST .*/pods") && tries.incrementAndGet() <= 2));

    assertThat(ended("node6", "StartError").failure().orElseThrow()).contains("StartError");
  }

  @Test
  void aSiblingWhosePodFailsAlikeDoes() {
    assertThat(faults("StartError")).isEmpty();
  }
}

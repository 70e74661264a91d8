package io.kubegraft.graft.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kubegraft.observe.api.AgainstFakeApi;
import io.kubegraft.plan.step.UpgradeAction.Pull;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PullTrialTest extends AgainstFakeApi {
  private static final String PODS = "/api/v1/namespaces/kube-system/pods/";
  private static final String PULLING = container("Pending", "waiting", "ContainerCreating");
  private static final String PULLED = container("Failed", "terminated", "StartError");

  /// By image.
  private final Map<String, JsonNode> specs = new ConcurrentHashMap<>();

  private static String container(String phase, String state, String reason) {
    return """
    {"phase": "%s", "containerStatuses": [{"state": {"%s": {"reason": "%s", "message": "so it says"}}}]}
    """
        .formatted(phase, state, reason);
  }

  /// @param ends by image, the status of its pod from the second look on
  private String pull(Map<String, String> ends) {
    fake.beforeAnswer(call -> {
      if (call.startsWith("GET " + PODS + "kubegraft-trial")) {
        String path = call.substring("GET ".length());
        ObjectNode pod = (ObjectNode) fake.get(path).deepCopy();
        String image = pod.at("/spec/containers/0/image").asText();
        boolean first = specs.putIfAbsent(image, pod.path("spec")) == null;
        pod.put("status", "STATUS");
        fake.put(
            path,
            pod.toString().replace("\"STATUS\"", first ? PULLING : ends.getOrDefault(image, "{}")));
      }
    });
    return new PullTrial(api.trialPods(), new Pull("node1", "v1.36.3", List.copyOf(ends.keySet())))
        .act((_, _, _) -> {});
  }

  @Test
  void aPodPullsWithKubeProxysSecretsRunsNothingAndIsDeleted() {
    fake.put(
        PODS + "kube-proxy-a",
        """
        {"kind": "Pod", "apiVersion": "v1",
         "metadata": {"name": "kube-proxy-a", "labels": {"k8s-app": "kube-proxy"}},
         "spec": {"imagePullSecrets": [{"name": "harbor"}]}}
        """);

    pull(Map.of("own/kube-proxy:v1.36.3", PULLED));

    assertThat(String.valueOf(specs.get("own/kube-proxy:v1.36.3")))
        .contains("\"Always\"", "\"harbor\"", "\"node1\"", "/kubegraft-only-pulls");
    assertThat(fake.paths(PODS)).containsExactly(PODS + "kube-proxy-a");
  }

  @Test
  void everyImageThatWasNotSeenToArriveIsNamedWithTheKubeletsWords() {
    assertThatThrownBy(() ->
            pull(
                Map.of(
                    "there",
                    PULLED,
                    "absent",
                    container("Pending", "waiting", "ErrImagePull"),
                    "untried",
                    "{\"phase\": \"Failed\", \"reason\": \"OutOfpods\"}")))
        .hasMessageContainingAll("absent: ErrImagePull so it says", "untried: OutOfpods")
        .hasMessageNotContaining("there:");
    assertThat(fake.paths(PODS)).isEmpty();
  }
}

package io.kubegraft.observe.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.checks.CheckResult;
import io.kubegraft.cluster.checks.CheckResult.Status;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckReadsTest {
  private static final Optional<Instant> SINCE = Optional.of(Instant.parse("2026-03-01T10:00:00Z"));
  private static FakeApi server;
  private static KubeApi api;

  @BeforeAll
  static void start(@TempDir Path directory) {
    server = new FakeApi(directory);
    api = server.api();
  }

  @AfterAll
  static void stop() {
    api.close();
    server.close();
  }

  @BeforeEach
  void clear() {
    server.clear();
  }

  @ParameterizedTest
  @CsvSource({
    "2, 1, 09:00, '', PASSED",
    "2, 0, 09:00, '', FAILED",
    "0, 0, 09:00, '', NOT_APPLICABLE",
    "2, 0, 10:01, '', FAILED_FOR_OTHER_CAUSE",
    "2, 0, 10:01, scale, FAILED",
    "2, 0, 10:01, status, FAILED"
  })
  void aWorkloadWithoutAReadyPodFailsUnlessItIsIdleOrWasEdited(
      int wanted, int ready, String written, String subresource, Status status) {
    server.put(
        "/apis/apps/v1/namespaces/shop/deployments/web",
        """
        {"metadata": {"name": "web", "namespace": "shop", "creationTimestamp": "2026-01-01T00:00:00Z",
          "managedFields": [{"time": "2026-03-01T%s:00Z"%s}]},
         "spec": {"replicas": %d}, "status": {"readyReplicas": %d}}
        """
            .formatted(
                written,
                subresource.isEmpty() ? "" : ", \"subresource\": \"" + subresource + "\"",
                wanted,
                ready));

    CheckResult one = api.checkReads().workload("shop/web", "ReplicaSet/web-5f7", SINCE);

    assertThat(one.status()).isEqualTo(status);
    assertThat(api.checkReads().workloads(SINCE)).containsExactly(one);
  }

  @ParameterizedTest
  @CsvSource({
    "Evicted, 'The node was low on resource: memory.', 09:00, true",
    "Evicted, 'Pod was rejected: The node had condition: [DiskPressure].', 10:01, true",
    "NodeAffinity, 'Pod was rejected: Predicate NodeAffinity failed', 09:00, true",
    "OutOfpods, 'Pod was rejected', 09:00, true",
    "OutOfpods, 'Pod was rejected', 10:01, false",
    "UnexpectedAdmissionError, 'Pod was rejected: Allocate failed', 10:01, false",
    "Evicted, 'Usage of EmptyDir volume cache exceeds the limit 1Gi.', 09:00, false",
    "Terminated, 'Pod was terminated in response to imminent node shutdown.', 09:00, false",
    "'', '', 09:00, false"
  })
  void onlyAPodThatItsKubeletHasFailedCounts(
      String reason, String message, String created, boolean counts) {
    server.put(
        "/api/v1/namespaces/shop/pods/web",
        """
        {"metadata": {"name": "web", "namespace": "shop", "creationTimestamp": "2026-03-01T%s:00Z"},
         "spec": {"nodeName": "a"}, "status": {"phase": "Failed", "reason": "%s", "message": "%s"}}
        """
            .formatted(created, reason, message));

    assertThat(api.checkReads().evictions(Optional.of("a"), SINCE)).hasSize(counts ? 1 : 0);
    assertThat(api.checkReads().evictions(Optional.of("b"), SINCE)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"40s, FAILED", "5m0s, FAILED_FOR_OTHER_CAUSE"})
  void aCrashLoopThatIsOlderThanTheChangeHasAnotherCause(String backOff, Status status) {
    server.put(
        "/apis/apps/v1/namespaces/shop/deployments/web",
        """
        {"metadata": {"name": "web", "namespace": "shop"}, "spec": {"replicas": 1}}
        """);
    server.put(
        "/api/v1/namespaces/shop/pods/web-5f7-a",
        """
        {"metadata": {"name": "web-5f7-a", "namespace": "shop",
          "ownerReferences": [{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web-5f7"}]},
         "status": {"containerStatuses": [{"state": {"waiting": {"message": "back-off %s restarting failed container"}}}]}}
        """
            .formatted(backOff));

    assertThat(api.checkReads().workloads(Optional.of(api.time().instant().minusSeconds(150))))
        .extracting(CheckResult::status)
        .containsExactly(status);
  }

  @ParameterizedTest
  @CsvSource({"0, true, PASSED", "25, true, FAILED", "25, false, PASSED", "60, false, FAILED"})
  void aLeaseIsJudgedByTheApiServersClockAndNotTheNodes(int age, boolean strict, Status status) {
    server.put(
        "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/a",
        """
        {"metadata": {"name": "a", "managedFields": [{"time": "%s"}]},
         "spec": {"leaseDurationSeconds": 40, "renewTime": "2020-01-01T00:00:00.000000Z"}}
        """
            .formatted(api.time().instant().minusSeconds(age)));

    assertThat(api.checkReads().nodeLeases(Optional.empty(), strict))
        .extracting(CheckResult::status)
        .containsExactly(status);
  }
}

package io.kubegraft.graft.controlplane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.cluster.upgrade.Surroundings;
import io.kubegraft.observe.api.AgainstFakeApi;
import io.kubegraft.observe.api.FakeApi;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.step.CompanionAction;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class DnsUpgradeTest extends AgainstFakeApi {
  private static final String DEPLOYMENT =
      "/apis/apps/v1/namespaces/kube-system/deployments/coredns";
  private static final String CONFIG = "/api/v1/namespaces/kube-system/configmaps/kubeadm-config";
  private static final String OLD = "registry.k8s.io/coredns/coredns:v1.12.4";
  private static final String NEW = "registry.k8s.io/coredns/coredns:v1.14.6";

  /// @param updated how many of its two pods ever get the image of the Deployment
  private static DnsUpgrade upgrade(int updated) {
    return upgrade(api, updated);
  }

  private static DnsUpgrade upgrade(KubeApi through, int updated) {
    fake.put(
        CONFIG,
        """
        {"kind": "ConfigMap", "apiVersion": "v1", "metadata": {"name": "kubeadm-config"},
         "data": {"ClusterConfiguration": "dns:\\n  imageTag: v1.12.4\\n"}}
        """);
    fake.put(
        DEPLOYMENT,
        """
        {"kind": "Deployment", "apiVersion": "apps/v1", "metadata": {"name": "coredns"},
         "spec": {"replicas": 2, "selector": {"matchLabels": {"k8s-app": "kube-dns"}},
                  "template": {"spec": {"containers": [{"image": "%s"}]}}},
         "status": {"replicas": 2, "updatedReplicas": %d, "availableReplicas": 2}}
        """
            .formatted(OLD, updated));
    return new DnsUpgrade(
        through, new CompanionAction.Dns("v1.36.3", "v1.14.6", NEW, OLD), Duration.ofMillis(200));
  }

  @Test
  void kubeadmsOwnRecordOfTheVersionFollows() {
    DnsUpgrade upgrade = upgrade(2);
    assertThat(upgrade.check()).isFalse();

    upgrade.act((_, _, _) -> {});

    assertThat(upgrade.check()).isTrue();
    assertThat(fake.get(CONFIG).toString()).contains("imageTag: v1.14.6");
  }

  /// @param updated how many of its two pods ever get its image
  private static void second(int updated) {
    fake.put(
        DEPLOYMENT + "-secondary",
        """
        {"kind": "Deployment", "apiVersion": "apps/v1", "metadata": {"name": "coredns-secondary"},
         "spec": {"replicas": 2, "selector": {"matchLabels": {"k8s-app": "kube-dns-secondary"}},
                  "template": {"spec": {"containers": [{"image": "%s"}]}}},
         "status": {"replicas": 2, "updatedReplicas": %d, "availableReplicas": 2}}
        """
            .formatted(OLD, updated));
  }

  @Test
  void kubespraysSecondDeploymentGoesAlongAlsoAfterTheFirstIsDone() {
    DnsUpgrade upgrade = upgrade(2);
    upgrade.act((_, _, _) -> {});
    second(2);
    assertThat(api.surroundings().dns())
        .contains(new Surroundings.Dns(List.of(OLD, NEW), Optional.empty(), true, false));
    assertThat(upgrade.check()).isFalse();

    upgrade.act((_, _, _) -> {});

    assertThat(fake.get(DEPLOYMENT + "-secondary").toString()).contains(NEW);
  }

  @Test
  void whereOnlyTheSecondFailsOnlyThatOneGoesBack() {
    second(1);

    assertThatThrownBy(() -> upgrade(2).act((_, _, _) -> {}))
        .hasMessageContainingAll("did not become ready", "coredns-secondary: 2 pods are ready");

    assertThat(fake.get(DEPLOYMENT + "-secondary").toString()).contains(OLD);
    assertThat(fake.get(DEPLOYMENT).toString()).contains(NEW);
    assertThat(fake.get(CONFIG).toString()).contains("imageTag: v1.14.6");
  }

  @Test
  void whereTheApiDoesNotTakeTheOldImageBothFailuresAreTold() {
    try (KubeApi impatient = fake.api(Duration.ofSeconds(3))) {
      DnsUpgrade upgrade = upgrade(impatient, 1);
      fake.refusing(call ->
          Optional.of(new FakeApi.Refusal(503, 0))
              .filter(
                  _ -> !call.startsWith("GET") && fake.get(DEPLOYMENT).toString().contains(NEW)));

      assertThatThrownBy(() -> upgrade.act((_, _, _) -> {}))
          .hasMessageContainingAll(
              "CoreDNS v1.14.6 did not become ready", "The rollback to " + OLD + " failed");
    }
  }

  @Test
  void aPodThatNoNodeTakesIsToldInTheSchedulersWords() {
    fake.put(
        "/api/v1/namespaces/kube-system/pods/coredns-7f-a",
        """
        {"kind": "Pod", "apiVersion": "v1",
         "metadata": {"name": "coredns-7f-a", "labels": {"k8s-app": "kube-dns"},
                      "ownerReferences": [{"name": "coredns-7f"}]},
         "status": {"phase": "Pending", "conditions": [{"type": "PodScheduled", "status": "False",
           "reason": "Unschedulable", "message": "2 node(s) didn't match pod anti-affinity rules"}]}}
        """);

    assertThatThrownBy(() -> upgrade(1).act((_, _, _) -> {}))
        .hasMessageContaining(
            "1 have another image; no node can schedule a new pod: 2 node(s) didn't");
  }

  @Test
  void whereNewPodsDoNotGetReadyTheOldImageComesBack() {
    assertThatThrownBy(() -> upgrade(1).act((_, _, _) -> {}))
        .hasMessageContaining("CoreDNS v1.14.6 did not become ready");

    assertThat(fake.get(DEPLOYMENT).toString()).contains(OLD);
    assertThat(fake.get(CONFIG).toString()).contains("imageTag: v1.12.4");
  }
}

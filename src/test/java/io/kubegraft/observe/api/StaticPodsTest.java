package io.kubegraft.observe.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodListBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a kubelet runs of its own files, beside what the API shows of it.
class StaticPodsTest {
  private static final String NAME = "kube-apiserver-k8s-node1";

  private static Pod pod(String hash, String ready) {
    return new PodBuilder()
        .withNewMetadata()
        .withName(NAME)
        .withNamespace("kube-system")
        .addToAnnotations("kubernetes.io/config.hash", hash)
        .endMetadata()
        .withNewStatus()
        .addNewCondition()
        .withType("Ready")
        .withStatus(ready)
        .endCondition()
        .endStatus()
        .build();
  }

  @Test
  void aWorkloadWithEtcdsLabelsIsInKubeadmsWayOnlyWhereEtcdIsStacked() {
    Pod workload = pod("a", "True");
    Pod member = pod("b", "True");
    member
        .getMetadata()
        .setAnnotations(
            Map.of(
                "kubernetes.io/config.mirror",
                "b",
                "kubeadm.kubernetes.io/etcd.advertise-client-urls",
                "https://10.0.0.1:2379"));
    member.getMetadata().setName("etcd-k8s-node1");

    assertThat(StaticPods.falseMembers(new PodListBuilder().withItems(member, workload).build()))
        .containsExactly(NAME);
    assertThat(StaticPods.falseMembers(new PodListBuilder().withItems(workload).build())).isEmpty();
  }

  @Test
  void aPodThatTheKubeletHasNotReadYetIsMissing() {
    assertThat(StaticPods.missing(List.of(pod("a", "True")), Map.of()))
        .hasValueSatisfying(why -> assertThat(why).contains("has not read", NAME));
  }

  /// A new kubelet starts it anew, and the API goes on showing the old one as ready.
  @ParameterizedTest
  @CsvSource({"a, False, is not ready", "b, True, still shows the old pod"})
  void onePodInTwoStatesIsNotDone(String hash, String ready, String why) {
    assertThat(
            StaticPods.missing(
                List.of(pod("a", "True")), Map.of("kube-system/" + NAME, pod(hash, ready))))
        .hasValueSatisfying(said -> assertThat(said).contains(why));
  }

  @Test
  void readyAndShownAsItIsItIsDone() {
    assertThat(
            StaticPods.missing(
                List.of(pod("a", "True")), Map.of("kube-system/" + NAME, pod("a", "True"))))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "registry.k8s.io/kube-proxy:v1.35.4, v1.35.4",
    "registry.example.org:5000/kube-proxy:v1.35.4@sha256:abc, v1.35.4",
    "registry.example.org:5000/kube-proxy, ''"
  })
  void theVersionOfAnImageIsItsTag(String image, String version) {
    assertThat(Releases.version(image)).isEqualTo(version);
  }
}

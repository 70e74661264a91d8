package io.kubegraft.observe.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.upgrade.Surroundings;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SurroundingsReaderTest extends AgainstFakeApi {
  private static void serves(String group, String version, String... resources) {
    fake.put(
        "/apis/apiregistration.k8s.io/v1/apiservices/" + version + "." + group,
        """
        {"metadata": {"name": "%2$s.%1$s", "labels": {"kube-aggregator.kubernetes.io/automanaged": "onstart"}},
         "spec": {"group": "%1$s", "version": "%2$s"}}
        """
            .formatted(group, version));
    fake.put(
        "/apis/" + group + "/" + version,
        "{\"metadata\": {}, \"resources\": %s}"
            .formatted(
                Arrays.stream(resources)
                    .map(name -> "{\"name\": \"" + name + "\", \"verbs\": [\"list\"]}")
                    .toList()));
  }

  private static void stores(String path) {
    fake.put(path, "{\"metadata\": {}, \"items\": [{\"metadata\": {\"name\": \"one\"}}]}");
  }

  @Test
  void onlyObjectsThatNoLastingApiServesAreInTheWay() {
    serves("scheduling.k8s.io", "v1", "priorityclasses");
    serves("scheduling.k8s.io", "v1alpha2", "priorityclasses", "podgroups", "workloads");
    stores("/apis/scheduling.k8s.io/v1alpha2/priorityclasses");
    stores("/apis/scheduling.k8s.io/v1alpha2/podgroups");

    assertThat(api.surroundings().alpha())
        .containsExactly(new Surroundings.StoredAlpha("scheduling.k8s.io/v1alpha2", "podgroups"));
  }

  @Test
  void aCoreDnsOfHelmIsKnownByWhatHelmLeavesOnIt() {
    assertThat(api.surroundings().dns()).isEmpty();
    fake.put(
        "/apis/apps/v1/namespaces/kube-system/deployments/coredns",
        """
        {"kind": "Deployment", "apiVersion": "apps/v1",
         "metadata": {"name": "coredns", "annotations": {"meta.helm.sh/release-name": "dns"}},
         "spec": {"selector": {"matchLabels": {"k8s-app": "kube-dns"}},
                  "template": {"spec": {"containers": [{"image": "coredns/coredns:1.12.4"}]}}}}
        """);

    assertThat(api.surroundings().dns())
        .contains(new Surroundings.Dns(List.of("coredns/coredns:1.12.4"), Optional.of("Helm")));
  }

  @Test
  void whetherAnImageIsAlwaysPulledIsReadFromAPodAsItWasAdmitted() {
    fake.put(
        "/apis/apps/v1/namespaces/kube-system/deployments/coredns",
        """
        {"kind": "Deployment", "apiVersion": "apps/v1", "metadata": {"name": "coredns"},
         "spec": {"selector": {"matchLabels": {"k8s-app": "kube-dns"}},
                  "template": {"spec": {"containers": [{"image": "coredns:v1.12.4"}]}}}}
        """);
    String pod =
        """
        {"kind": "Pod", "apiVersion": "v1", "metadata": {"name": "%1$s", "labels": {"k8s-app": "%1$s"}},
         "spec": {"containers": [{"imagePullPolicy": "%2$s"}]}, "status": {"phase": "Running"}}
        """;
    String pods = "/api/v1/namespaces/kube-system/pods/";
    fake.put(pods + "kube-dns", pod.formatted("kube-dns", "Always"));
    fake.put(pods + "kube-proxy", pod.formatted("kube-proxy", "IfNotPresent"));
    assertThat(api.surroundings().dns().orElseThrow().isAlwaysPulled()).isTrue();
    assertThat(api.surroundings().isKubeProxyAlwaysPulled()).isFalse();

    fake.put(pods + "kube-proxy", pod.formatted("kube-proxy", "Always"));

    assertThat(api.surroundings().isKubeProxyAlwaysPulled()).isTrue();
  }
}

package io.kubegraft.graft.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.graft.RootedHost;
import io.kubegraft.graft.rolling.FakeWorkloads;
import io.kubegraft.observe.api.AgainstFakeApi;
import io.kubegraft.observe.api.FakeApi;
import io.kubegraft.observe.api.Rotations;
import io.kubegraft.plan.step.Eviction;
import io.kubegraft.plan.step.TrustAction;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which pods are evicted for a new CA, and in which order.
class PodEvictionsTest extends AgainstFakeApi {
  private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";
  private static final String TOKEN =
      "{\"projected\": {\"sources\": [{\"serviceAccountToken\": {}}]}}";

  @TempDir Path folder;

  /// By `NAMESPACE/pods/NAME`.
  private final Map<String, String> pods = new ConcurrentSkipListMap<>();

  private final List<String> evicted = new CopyOnWriteArrayList<>();

  @BeforeEach
  void cluster() {
    for (String list :
        List.of(
            "/api/v1/nodes",
            RBAC + "rolebindings",
            "/apis/apps/v1/daemonsets",
            "/apis/apps/v1/statefulsets",
            "/apis/policy/v1/poddisruptionbudgets")) {
      list(list, "");
    }
    fake.put("/version", "{\"major\": \"1\", \"minor\": \"35\"}");
    fake.put(
        "/api/v1/namespaces/kube-system/configmaps/" + Rotations.EXTENSION,
        "{\"data\": {\"podsBefore\": \"1800000000\"}}");
    roleFor("system:serviceaccounts");
    fake.refusing(call -> {
      if (!call.endsWith("/eviction")) {
        return Optional.empty();
      }
      String pod = call.replaceAll(".*/namespaces/(.*)/eviction", "$1");
      evicted.add(pod.replace("/pods", ""));
      pods.remove(pod);
      list("/api/v1/pods", String.join(",", pods.values()));
      fake.put("/api/v1/namespaces/" + pod, "{\"metadata\": {\"uid\": \"next\"}}");
      return Optional.of(new FakeApi.Refusal(404, 0));
    });
  }

  private static void list(String path, String items) {
    fake.put(path, "{\"items\": [" + items + "]}");
  }

  private static void roleFor(String group) {
    list(
        RBAC + "clusterrolebindings",
        """
        {"metadata": {"name": "ours"}, "subjects": [{"kind": "Group", "name": "%s"}]}
        """
            .formatted(group));
  }

  private void pod(
      String namespace, String name, String owner, boolean hostNetwork, String volumes) {
    String path = namespace + "/pods/" + name;
    String pod =
        """
        {"metadata": {"namespace": "%s", "name": "%s", "uid": "%2$s-1", "creationTimestamp": "2026-01-01T00:00:00Z",
                      "ownerReferences": [{"kind": "%s", "name": "%2$s", "uid": "%2$s", "controller": true}]},
         "spec": {"nodeName": "w", "hostNetwork": %s, "containers": [], "volumes": [%s]},
         "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}
        """
            .formatted(namespace, name, owner, hostNetwork, volumes);
    pods.put(path, pod);
    fake.put("/api/v1/namespaces/" + path, pod);
    list("/api/v1/pods", String.join(",", pods.values()));
  }

  private String evict() {
    return new PodEvictions(
            api,
            FakeWorkloads.gate(api),
            new RootedHost("plane", folder),
            new TrustAction.RestartPods(Optional.empty(), "", new Eviction(false, false, 60)))
        .act((_, _, _) -> {});
  }

  @Test
  void thePodNetworkGoesFirstAndOfANamespaceOneWorkloadAtATime() {
    pod("ceph", "osd1", "ReplicaSet", true, TOKEN);
    pod("ceph", "osd2", "ReplicaSet", true, TOKEN);
    pod("shop", "web", "ReplicaSet", false, TOKEN);
    pod("tigera", "calico", "DaemonSet", true, TOKEN);

    evict();

    assertThat(evicted).containsExactly("tigera/calico", "ceph/osd1", "shop/web", "ceph/osd2");
  }

  @Test
  void whatItsOwnerRestartsByHandAndWhatServesFuseVolumesIsOnlyNamed() {
    String byHand =
        """
        {"metadata": {"uid": "%s"}, "spec": {"updateStrategy": {"type": "OnDelete"}}}
        """;
    list("/apis/apps/v1/daemonsets", byHand.formatted("ceph"));
    list("/apis/apps/v1/statefulsets", byHand.formatted("vault"));
    pod("a", "ceph", "DaemonSet", true, TOKEN);
    pod("a", "vault", "StatefulSet", false, TOKEN);
    pod("a", "s3", "DaemonSet", false, TOKEN + ", {\"hostPath\": {\"path\": \"/dev/fuse\"}}");
    pod("a", "logs", "DaemonSet", false, TOKEN);

    assertThat(evict()).contains("yourself: a/ceph, a/s3, a/vault");
    assertThat(evicted).containsExactly("a/logs");
  }

  @Test
  void aPodWithAnEmptyDirIsOnlyNamedUnlessItsDataMayGo() {
    pod("a", "prometheus", "StatefulSet", false, TOKEN + ", {\"name\": \"db\", \"emptyDir\": {}}");
    pod("a", "logs", "DaemonSet", false, TOKEN + ", {\"name\": \"buffer\", \"emptyDir\": {}}");
    pod("a", "cilium", "DaemonSet", true, TOKEN + ", {\"name\": \"tmp\", \"emptyDir\": {}}");

    assertThat(evict()).contains("yourself: a/logs, a/prometheus");
    assertThat(evicted).containsExactly("a/cilium");
  }

  @Test
  void aRoleOfEverybodyWhoLogsInRestartsNoPod() {
    roleFor("system:authenticated");
    pod("shop", "db", "StatefulSet", false, TOKEN);

    assertThat(evict()).isEqualTo("pods evicted: 0");
  }
}

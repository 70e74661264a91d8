package io.kubegraft.graft.reconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kubegraft.cluster.host.HostConfig;
import io.kubegraft.observe.api.AgainstFakeApi;
import io.kubegraft.observe.api.FakeApi;
import io.kubegraft.plan.step.Reconfigure;
import io.kubegraft.settings.ConfigFiles;
import io.kubegraft.settings.DesiredValue;
import io.kubegraft.settings.Edit;
import io.kubegraft.settings.Ledger;
import io.kubegraft.settings.Store;
import io.kubegraft.settings.Subject;
import io.kubegraft.settings.YamlEditor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeChecksTest extends AgainstFakeApi {
  private static final String STATS = "/api/v1/nodes/n/proxy/stats/summary";
  private static final String CHANGE = "1@2";

  private static JsonNode yaml(String entries) {
    return new YamlEditor("{" + entries + "}").get("");
  }

  private static void node(String spec) {
    fake.put(
        "/api/v1/nodes/n",
        yaml("""
        kind: Node, apiVersion: v1, spec: {%s},
        metadata: {name: n, creationTimestamp: '2026-01-01T00:00:00Z', labels: {disk: ssd, size: '5'}},
        status: {capacity: {cpu: '4', memory: 8G, ephemeral-storage: 100G, pods: '110'},
          allocatable: {cpu: '4', memory: '7895142400', ephemeral-storage: 90G, pods: '110'}}
        """
                .formatted(spec))
            .toString());
  }

  private static void pod(String name, String owner, String phase, String spec) {
    fake.put(
        "/api/v1/namespaces/shop/pods/" + name,
        yaml("""
        metadata: {name: %s, namespace: shop, ownerReferences: [{kind: %s, name: o, controller: true}]},
        status: {phase: %s}, spec: {nodeName: n, %s}
        """
                .formatted(name, owner, phase, spec))
            .toString());
  }

  /// The pods request 2.5 CPUs, 2 GB of memory and 70 GB of storage, and use 4 GB of memory.
  @BeforeEach
  void busyNode() {
    node("");
    pod(
        "db",
        "StatefulSet",
        "Running",
        """
        securityContext: {sysctls: [{name: net.core.somaxconn}, {name: kernel.shm_rmid_forced}]},
        initContainers: [{name: i, resources: {requests: {cpu: 100m, ephemeral-storage: 70G}}},
          {name: s, restartPolicy: Always, resources: {requests: {cpu: 500m}}}],
        containers: [{name: c, resources: {requests: {cpu: '1', memory: 2G}}}]
        """);
    pod(
        "agent",
        "DaemonSet",
        "Running",
        "containers: [{name: c, resources: {requests: {cpu: '1'}}}]");
    for (String name : List.of("a", "b", "c")) {
      pod(name, "DaemonSet", "Running", "");
    }
    pod("done", "Job", "Succeeded", "containers: [{name: c, resources: {requests: {cpu: '4'}}}]");
    fake.put(
        STATS,
        yaml("""
        node: {memory: {availableBytes: 3000000000, workingSetBytes: 5000000000},
          systemContainers: [{name: kubelet, memory: {workingSetBytes: 1}}, {name: pods, memory: {workingSetBytes: 4000000000}}],
          fs: {availableBytes: 15000000000, capacityBytes: 100000000000, inodesFree: 400, inodes: 1000},
          runtime: {imageFs: {availableBytes: 6000000000, capacityBytes: 50000000000, inodesFree: 90, inodes: 1000}},
          rlimit: {maxpid: 32000, curproc: 2000}}
        """)
            .toString());
  }

  private static Edit edit(Subject subject, String key, Optional<String> to) {
    return new Edit(
        new DesiredValue(subject, "variable", key, to, false), Optional.empty(), Optional.empty());
  }

  private static NodeChecks checks(List<Edit> edits, String change) {
    return new NodeChecks(
        api, new Reconfigure(Store.HOST, "n", edits, change, Reconfigure.Mode.LIVE));
  }

  private static Optional<String> kubelet(String before, String after, String change) {
    List<Edit> edits =
        Stream.concat(yaml(before).propertyStream(), yaml(after).propertyStream())
            .map(Map.Entry::getKey)
            .distinct()
            .map(key ->
                edit(
                    Subject.KUBELET,
                    key,
                    yaml(after).path(key).asOptional().map(JsonNode::toString)))
            .toList();
    HostConfig config = new HostConfig(Map.of("/k", "{kind: K, " + before + "}"), "/k", "", false);
    return checks(edits, change).ofKubelet(edits, new ConfigFiles(Store.HOST, config));
  }

  private static void assertReason(Optional<String> found, String reason) {
    if (reason.isEmpty()) {
      assertThat(found).isEmpty();
    } else {
      assertThat(found).get().asString().contains(reason);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          `` | evictionHard: {nodefs.available: 20%} | (15%), below the new evictionHard threshold of 20%
          `` | evictionHard: {nodefs.available: 14.5%} | ``
          `` | evictionHard: {nodefs.available: 16G} | nodefs.available is 14306Mi
          `` | evictionHard: {nodefs.available: 100%} | ``
          `` | evictionHard: {nodefs.inodesFree: 41%} | nodefs.inodesFree is 400
          `` | evictionHard: {imagefs.inodesFree: 10%} | imagefs.inodesFree is 90
          `` | evictionHard: {imagefs.available: 16%} | imagefs.available
          `` | evictionHard: {imagefs.available: 14%} | ``
          `` | evictionHard: {memory.available: 40%} | memory.available is
          `` | evictionHard: {memory.available: 30%} | ``
          `` | evictionHard: {pid.available: 95%} | pid.available is 30000
          `` | evictionSoft: {memory.available: 3Gi} | new evictionSoft threshold
          `` | evictionSoft: {memory.available: 2Gi} | ``
          evictionHard: {imagefs.available: 5%} | `` | imagefs.available
          evictionHard: {pid.available: 1%} | evictionHard: {pid.available: 1%}, mergeDefaultEvictionSettings: true | imagefs.available
          `` | kubeReserved: {memory: 2G}, systemReserved: {memory: 2G} | its pods use 3815Mi
          `` | systemReserved: {memory: 3G} | ``
          `` | systemReserved: {memory: 3G}, evictionHard: {memory.available: 2G} | its pods use
          `` | systemReserved: {memory: 4G}, enforceNodeAllocatable: [none] | ``
          `` | systemReserved: {pid: '31000'} | 30000 process IDs are free
          `` | systemReserved: {pid: '1000'} | ``
          `` | maxPods: 5 | ``
          `` | maxPods: 4 | would no longer fit: the pod limit is 1 too low
          `` | podsPerCore: 1 | the pod limit is 1 too low
          `` | podsPerCore: 2 | ``
          `` | kubeReserved: {cpu: 1500m} | ``
          `` | kubeReserved: {cpu: '1.6'} | 100m of CPU is missing
          `` | reservedSystemCPUs: 0-1 | 500m of CPU is missing
          `` | reservedSystemCPUs: '3' | ``
          `` | kubeReserved: {memory: 6G} | of memory is missing
          `` | evictionHard: {memory.available: 90%} | of memory is missing
          `` | systemReserved: {ephemeral-storage: 21G} | of ephemeral-storage is missing
          `` | systemReserved: {ephemeral-storage: 20G} | ``
          `` | cpuManagerPolicy: static, kubeReserved: {cpu: '3'} | ``
          `` | cpuManagerPolicy: static, kubeReserved: {cpu: '3.5'} | 500m of CPU is missing
          allowedUnsafeSysctls: ['net.*'] | `` | shop/db, which needs net.core.somaxconn
          allowedUnsafeSysctls: ['net.*', 'kernel.shm*'] | allowedUnsafeSysctls: [net.core.somaxconn] | ``
          """)
  void aKubeletGetsNoSettingWithWhichItKillsRunningPods(
      String before, String after, String reason) {
    assertReason(kubelet(before, after, CHANGE), reason);
  }

  @Test
  void unknownUsageRefusesAThresholdExceptInARollback() {
    String threshold = "evictionHard: {nodefs.available: 11%}";
    fake.put(STATS, "{}");
    assertReason(kubelet("", threshold, CHANGE), "lacks nodefs.available");
    fake.refusing(
        call -> Optional.of(new FakeApi.Refusal(403, 0)).filter(_ -> call.endsWith(STATS)));
    assertReason(kubelet("", threshold, CHANGE), "can't be read");
    assertThat(kubelet("", threshold, Ledger.ROLLBACK)).isEmpty();
    assertThat(kubelet("", "maxPods: 50", CHANGE)).isEmpty();
  }

  @Test
  void aKubeletIsNotRestartedWhileAPodSelectsALabelThatIsGone() {
    pod("web", "ReplicaSet", "Running", "nodeSelector: {rack: a}");
    assertReason(kubelet("", "maxPods: 50", CHANGE), "shop/web, which no longer selects");
  }

  private static Optional<String> onNode(String key, String value) {
    List<Edit> edits =
        List.of(edit(Subject.NODE, key, Optional.of(value).filter(it -> !it.isEmpty())));
    return checks(edits, CHANGE).ofLabelsAndTaints(edits);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          disk | hdd | {matchExpressions: [{key: disk, operator: In, values: [ssd]}]} | shop/web
          disk | hdd | {matchExpressions: [{key: disk, operator: In, values: [ssd, hdd]}]} | ``
          disk | hdd | {matchExpressions: [{key: disk, operator: Exists}]} | ``
          disk | `` | {matchExpressions: [{key: disk, operator: Exists}]} | shop/web
          spot | yes | {matchExpressions: [{key: spot, operator: DoesNotExist}]} | shop/web
          size | 3 | {matchExpressions: [{key: size, operator: Gt, values: ['4']}]} | shop/web
          disk | `` | {matchExpressions: [{key: disk, operator: Exists}]}, {matchFields: [{key: metadata.name, operator: In, values: [n]}]} | ``
          """)
  void aRunningPodKeepsMatchingItsRequiredAffinity(
      String label, String value, String terms, String reason) {
    pod(
        "web",
        "ReplicaSet",
        "Running",
        "affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [%s]}}}"
            .formatted(terms));
    assertReason(onNode("label " + label, value), reason);
  }

  @ParameterizedTest
  @CsvSource({
    "disk,ReplicaSet,Running,shop/web",
    "rack,ReplicaSet,Running,''",
    "disk,DaemonSet,Running,''",
    "disk,Job,Succeeded,''"
  })
  void aLabelThatARunningPodSelectsStays(String label, String owner, String phase, String reason) {
    pod("web", owner, phase, "nodeSelector: {disk: ssd}");
    assertReason(onNode("label " + label, "other"), reason);
  }

  @Test
  void aNoExecuteTaintNeedsANodeThatIsDrainedAndNotOnlyCordoned() {
    assertThat(onNode("taint a:NoSchedule", "b")).isEmpty();
    node("unschedulable: true");
    assertReason(onNode("taint a:NoExecute", "b"), "drain the node first");
    pod("db", "StatefulSet", "Running", "tolerations: [{key: a, operator: Exists}]");
    assertThat(onNode("taint a:NoExecute", "b")).isEmpty();
    node("");
    assertReason(onNode("taint a:NoExecute", "b"), "drain the node first");
  }
}

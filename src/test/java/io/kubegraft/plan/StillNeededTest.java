package io.kubegraft.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.controlplane.Derived.OnHost;
import io.kubegraft.cluster.node.DaemonSet;
import io.kubegraft.cluster.rolling.Dependents;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.observe.api.AgainstFakeApi;
import io.kubegraft.plan.host.Sample;
import io.kubegraft.plan.node.Mentions;
import io.kubegraft.plan.remove.Removal;
import io.kubegraft.plan.role.HostReferences;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.role.RemovalRequest.Accepted;
import io.kubegraft.plan.role.RemovalRequest.Part;
import io.kubegraft.plan.step.Eviction;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.RemovalAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Operator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What names a host that leaves, or lies on it: from the API's objects to the plan.
class StillNeededTest extends AgainstFakeApi {
  private static final String ZONE = "topology.kubernetes.io/zone";

  private final Clusters cluster = new Clusters().read();
  private final Map<String, OnHost> hosts = new HashMap<>();
  private ClusterSpec spec = Specs.example("4-add-etcd.ini");
  private Accepted accepted = Accepted.NOTHING.with(true, true);
  private Part part = Part.ALL;
  private boolean offline;
  private Optional<String> successor = Optional.empty();

  StillNeededTest() {
    List<String> urls =
        List.of("1", "2", "3").stream().map(n -> "https://10.200.70.1" + n + ":2379").toList();
    cluster.endpoints = urls;
    cluster.coordinator = "k8s-node2";
    for (int n = 1; n <= 3; n++) {
      if (n > 1) {
        cluster.node("k8s-node" + n, 10 + n, Map.of(Clusters.CONTROL_PLANE_LABEL, ""), List.of());
        cluster.member("etcd" + n, 10 + n);
      }
      cluster.server("k8s-node" + n, 10 + n, urls);
    }
    for (int n = 1; n <= 5; n++) {
      if (n > 3) {
        cluster.node("k8s-node" + n, 10 + n, labels(n), List.of());
      }
      cluster.seen("k8s-node" + n, 10 + n, facts -> facts.kubeletCa = Optional.of(Sample.CA));
    }
  }

  private static Map<String, String> labels(int n) {
    return Map.of("kubernetes.io/hostname", "k8s-node" + n, ZONE, "a", "csi/node", "id" + n);
  }

  private Plan remove(String... names) {
    RemovalRequest leavers =
        new RemovalRequest(
            List.of(names), part, new Eviction(false, false, 300), accepted, offline, successor);
    Dependents found =
        api.dependents()
            .read(new Mentions(leavers.known(spec, cluster.state()), cluster.state())::areIn);
    return Removal.plan(
        spec,
        cluster.state(),
        new Occupancy(api.pods().on("k8s-node5"), Map.of(), List.of(), found),
        new HostReferences(Optional.empty(), Optional.empty(), hosts, List.of()),
        leavers);
  }

  private static String refusal(Plan plan) {
    assertThat(plan.steps()).isEmpty();
    assertThat(plan.refusals()).singleElement().matches(it -> it.code() == Code.STILL_NEEDED);
    return plan.refusals().getFirst().what()
        + "\n"
        + plan.refusals().getFirst().next().inWords(Operator.unknown().changingBy("remove X"));
  }

  private static void runs(Plan plan) {
    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.leftOut()).isEmpty();
    assertThat(plan.steps()).isNotEmpty();
  }

  /// @param pod its template's spec, with ' for "
  private void workload(String kinds, String pod) {
    fake.put(
        "/apis/apps/v1/namespaces/net/" + kinds + "/agent",
        "{'metadata':{'name':'agent','namespace':'net'},'spec':{'template':{'spec':{%s}}}}"
            .formatted(pod)
            .replace('\'', '"'));
  }

  private void configMap(String key, String value) {
    fake.put(
        "/api/v1/namespaces/net/configmaps/map",
        "{'metadata':{'name':'map','namespace':'net'},'data':{'%s':'%s'}}"
            .formatted(key, value)
            .replace('\'', '"'));
  }

  private void volume(String spec) {
    fake.put(
        "/api/v1/persistentvolumes/shelf",
        "{'metadata':{'name':'shelf'},'spec':{%s}}".formatted(spec).replace('\'', '"'));
  }

  private static String only(String where, String key, String value) {
    return "'nodeAffinity':{'required':{'nodeSelectorTerms':[{'%s':[{'key':'%s','operator':'In','values':['%s']}]}]}}"
        .formatted(where, key, value);
  }

  private static final String CLAIM = "'claimRef':{'namespace':'default','name':'books'}";
  private static final String ASKS_FIRST =
      "'containers':[{'env':[{'name':'KUBERNETES_SERVICE_HOST','value':'10.200.70.11'}]}]";

  @Test
  void aPodNetworkThatAsksTheHostStopsThePlanWithTheCommandThatChangesIt() {
    workload("daemonsets", ASKS_FIRST);

    assertThat(refusal(remove("k8s-node1")))
        .contains(
            "DaemonSet net/agent: 10.200.70.11 in KUBERNETES_SERVICE_HOST",
            "kubectl -n net set env daemonset agent KUBERNETES_SERVICE_HOST=10.200.70.12"
                + " KUBERNETES_SERVICE_PORT=6443",
            "kubegraft remove X --accept-references");
    runs(remove("k8s-node3"));

    accepted = new Accepted(true, true, false, true);
    runs(remove("k8s-node1"));
    assertThat(remove("k8s-node1").notes())
        .contains(new Note("these still refer to k8s-node1: DaemonSet net/agent"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'initContainers':[{'args':['--server','k8s-node1']}]",
        "'containers':[{'command':['sh','-c','agent --api=https://10.200.70.11:6443']}]",
        "'containers':[{'envFrom':[{'configMapRef':{'name':'gone'}},{'configMapRef':{'name':'map'}}]}]",
        "'containers':[{'env':[{'name':'A','valueFrom':{'configMapKeyRef':{'name':'map','key':'api'}}}]}]",
        "'volumes':[{'configMap':{'name':'map'}}]",
        "'volumes':[{'projected':{'sources':[{'configMap':{'name':'map','items':[{'key':'api'}]}}]}}]",
        "'volumes':[{'nfs':{'server':'k8s-node1','path':'/srv'}}]",
        "'hostAliases':[{'ip':'10.200.70.11','hostnames':['api']}]"
      })
  void everyWayInWhichAPodIsToldCountsAlsoForAnOperatorInTheHostsNetwork(String pod) {
    configMap("api", "https://k8s-node1:6443");
    workload("daemonsets", pod);
    workload("deployments", pod + ",'hostNetwork':true");

    assertThat(refusal(remove("k8s-node1")))
        .contains("DaemonSet net/agent", "Deployment net/agent");
  }

  @Test
  void aKeyOfAConfigMapThatThePodDoesNotGetDoesNotCount() {
    configMap("api", "https://k8s-node1:6443");
    workload("daemonsets", "'volumes':[{'configMap':{'name':'map','items':[{'key':'other'}]}}]");

    runs(remove("k8s-node1"));
  }

  @Test
  void whereOnlyAMemberLeavesOnlyEtcdsPortCounts() {
    part = Part.ETCD;
    workload("daemonsets", ASKS_FIRST);
    runs(remove("k8s-node1"));

    configMap("etcd_endpoints", "https://10.200.70.11:2379,https://10.200.70.12:2379");
    workload("daemonsets", "'containers':[{'envFrom':[{'configMapRef':{'name':'map'}}]}]");
    assertThat(refusal(remove("k8s-node1")))
        .contains(
            "10.200.70.11:2379 in etcd_endpoints of ConfigMap map",
            "edit configmap map   # the remaining members:"
                + " https://10.200.70.12:2379,https://10.200.70.13:2379",
            "kubectl -n net rollout restart daemonset agent");
  }

  @Test
  void aDaemonSetThatRunsOnlyOnTheHostEndsWithIt() {
    workload("daemonsets", "'containers':[{'args':['--peer=10.200.70.15']}]");
    refusal(remove("k8s-node5"));

    cluster.daemonSets.add(
        new DaemonSet(
            "net",
            "agent",
            Map.of("csi/node", "id5"),
            List.of(),
            List.of(),
            Set.of(),
            Set.of(),
            1));
    runs(remove("k8s-node5"));
  }

  @Test
  void aVolumeThatOnlyTheNodeHasStopsThePlanByWhateverLabelAndWithoutAPod() {
    volume(
        CLAIM
            + ",'local':{'path':'/opt/shelf'},"
            + only("matchExpressions", "kubernetes.io/hostname", "k8s-node5"));
    assertThat(refusal(remove("k8s-node5")))
        .contains("k8s-node5: shelf (claim default/books, /opt/shelf)", "--accept-volume-loss");
    runs(remove("k8s-node4"));

    volume(only("matchExpressions", "csi/node", "id5"));
    assertThat(refusal(remove("k8s-node5")))
        .contains("shelf (no claim)", "kubectl delete pv shelf");

    volume(CLAIM + "," + only("matchFields", "metadata.name", "k8s-node5"));
    refusal(remove("k8s-node5"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'nfs':{'server':'10.200.70.15','path':'/srv/books'}",
        "'iscsi':{'targetPortal':'10.200.70.15:3260'}",
        "'csi':{'volumeAttributes':{'server':'k8s-node5.example.org','share':'/srv'}}",
        "'csi':{'volumeAttributes':{'source':'//k8s-node5/books'}}"
      })
  void aVolumeThatTheHostServesToOthersStopsThePlan(String source) {
    volume(CLAIM + "," + source);

    assertThat(refusal(remove("k8s-node5")))
        .contains("k8s-node5: shelf (claim default/books, served by ", "keeps running there");
    runs(remove("k8s-node4"));

    accepted = new Accepted(true, true, true, false);
    runs(remove("k8s-node5"));
    assertThat(remove("k8s-node5").notes().toString()).contains("only as long as it runs");
  }

  @Test
  void aVolumeOfAZoneStopsOnlyTheRemovalOfItsLastNodes() {
    volume(CLAIM + "," + only("matchExpressions", ZONE, "a"));

    runs(remove("k8s-node5"));
    refusal(remove("k8s-node4", "k8s-node5"));
  }

  @Test
  void aFolderWithoutAffinityLiesWhereItsPodRuns() {
    volume(CLAIM + ",'hostPath':{'path':'/opt/shelf'}");
    runs(remove("k8s-node5"));

    fake.put(
        "/api/v1/namespaces/default/pods/ledger-0",
        """
        {"metadata": {"name": "ledger-0", "namespace": "default",
          "ownerReferences": [{"kind": "StatefulSet", "name": "ledger", "controller": true}]},
         "spec": {"nodeName": "k8s-node5", "volumes": [{"persistentVolumeClaim": {"claimName": "books"}}]}}
        """);
    refusal(remove("k8s-node5"));
  }

  @Test
  void aDeadHostCanBeRemovedWithTheOptionsAndThePlanStillNamesWhatIsLost() {
    offline = true;
    cluster.node("k8s-node5", 15, labels(5), List.of(), new Health.Unhealthy("NotReady"));
    volume(CLAIM + "," + only("matchExpressions", "csi/node", "id5"));
    workload("statefulsets", "'containers':[{'args':['--db=10.200.70.15:30432']}]");
    assertThat(remove("k8s-node5").refusals()).hasSize(2);

    accepted = new Accepted(true, true, true, true);

    runs(remove("k8s-node5"));
    assertThat(remove("k8s-node5").notes().toString())
        .contains("shelf (claim default/books)", "StatefulSet net/agent");
  }

  @Test
  void aHostThatComesBackUnderItsNameKeepsWhatNamesIt() {
    volume(CLAIM + "," + only("matchExpressions", "csi/node", "id5"));
    workload("daemonsets", "'containers':[{'args':['--peer=10.200.70.15']}]");
    offline = true;
    cluster.node("k8s-node5", 15, labels(5), List.of(), new Health.Unhealthy("NotReady"));
    successor = Optional.of("k8s-node5");
    spec = spec.only(host -> !host.name().equals("k8s-node5"));

    runs(remove("k8s-node5"));
    assertThat(remove("k8s-node5").notes().toString()).contains("only if the reinstall kept");
  }

  @Test
  void theCordonKnowsTheVolumesThatWereAccepted() {
    volume(CLAIM + "," + only("matchExpressions", "csi/node", "id5"));
    accepted = new Accepted(true, true, true, false);

    assertThat(remove("k8s-node5").steps().getFirst().action())
        .isEqualTo(new RemovalAction.Cordon("k8s-node5", List.of("shelf")));
  }

  @Test
  void anEndpointThatIsTheHostsAddressStopsThePlanOnlyWhereWorkersAskThere() {
    cluster.endpoint = Optional.of("10.200.70.11:6443");
    kubelet("https://localhost:6443");
    runs(remove("k8s-node1"));
    assertThat(remove("k8s-node1").notes().toString())
        .contains("endpoint changes from 10.200.70.11:6443 to 10.200.70.12:6443");

    kubelet("https://10.200.70.11:6443");
    assertThat(refusal(remove("k8s-node1")))
        .contains("k8s-node4 connects to the API there", "kubegraft endpoint HOST:PORT");

    accepted = new Accepted(true, true, false, true);
    runs(remove("k8s-node1"));
  }

  @Test
  void theLastRouteReflectorStopsThePlan() {
    spec =
        new ClusterSpec(
            spec.hosts(), spec.bastion(), Set.of("k8s-node4", "k8s-node5"), spec.wishes());

    runs(remove("k8s-node5"));
    assertThat(refusal(remove("k8s-node4", "k8s-node5"))).contains("calico_rr");

    accepted = new Accepted(true, true, false, true);
    runs(remove("k8s-node4", "k8s-node5"));
  }

  private void kubelet(String server) {
    hosts.put(
        "k8s-node4",
        new OnHost.Files(
            List.of(), Map.of("/etc/kubernetes/kubelet.conf", server), Map.of(), Map.of()));
  }
}

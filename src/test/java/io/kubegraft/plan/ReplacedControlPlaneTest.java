package io.kubegraft.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.Derived.OnHost;
import io.kubegraft.cluster.host.Reach;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.InventoryReader;
import io.kubegraft.inventory.Role;
import io.kubegraft.plan.grow.Planner;
import io.kubegraft.plan.host.Sample;
import io.kubegraft.plan.remove.Removal;
import io.kubegraft.plan.replace.Replacement;
import io.kubegraft.plan.role.BeforeAndAfter;
import io.kubegraft.plan.role.HostReferences;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.Eviction;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The first of three control planes with etcd leaves, or k8s-node6 takes its place: what is true
/// afterwards, for kubegraft's next plan and for Kubespray's next run.
class ReplacedControlPlaneTest {
  private static final Occupancy NO_PODS = new Occupancy(List.of(), Map.of(), List.of());

  @TempDir private Path folder;
  private final Clusters cluster = new Clusters().read();
  private final Map<String, OnHost> hosts = new HashMap<>();

  ReplacedControlPlaneTest() {
    List<String> urls =
        List.of(1, 2, 3).stream().map(n -> "https://10.200.70.1" + n + ":2379").toList();
    cluster.endpoints = urls;
    cluster.coordinator = "k8s-node2";
    for (int n = 1; n <= 3; n++) {
      String name = "k8s-node" + n;
      if (n > 1) {
        cluster.node(name, 10 + n, Map.of(Clusters.CONTROL_PLANE_LABEL, ""), List.of());
        cluster.member("etcd" + n, 10 + n).donor(name).etcdModel(name);
        cluster.controlPlane(name, List.of("localhost", name, "10.200.70.1" + n));
        hosts.put(name, new OnHost.Files(List.of(), Map.of(), Map.of(), Map.of()));
      }
      cluster.server(name, 10 + n, urls);
      cluster.seen(name, 10 + n, facts -> facts.kubeletCa = Optional.of(Sample.CA));
    }
    cluster
        .donor("k8s-node5")
        .seen("k8s-node6", 16, facts -> facts.reaches.put("10.200.70.12:6443", Reach.OPEN));
  }

  private static String ini(String controlPlanes, String workers) {
    return "[all]\n"
        + lines(controlPlanes + workers, "k8s-node%1$c ip=10.200.70.1%1$c\n")
        + "[kube_control_plane]\n"
        + lines(controlPlanes, "k8s-node%c\n")
        + "[etcd:children]\nkube_control_plane\n[kube_node]\n"
        + lines(workers, "k8s-node%c\n");
  }

  private static String lines(String digits, String format) {
    return digits.chars().mapToObj(format::formatted).collect(Collectors.joining());
  }

  private static RemovalRequest request(String host, boolean offline) {
    return new RemovalRequest(
        List.of(host),
        RemovalRequest.Part.ALL,
        new Eviction(false, false, 300),
        RemovalRequest.Accepted.NOTHING.with(true, true),
        offline);
  }

  private HostReferences references() {
    return new HostReferences(Optional.empty(), Optional.empty(), hosts, List.of());
  }

  private Plan remove(ClusterSpec spec, String host) {
    return Removal.plan(spec, cluster.state(), NO_PODS, references(), request(host, false));
  }

  private Plan growth(Replacement replacement, ClusterState state) {
    Scope all = Scope.everything();
    return Planner.plan(
        replacement.adding(state),
        state,
        cluster.models(),
        new Scope(
            all.limit(), all.donor(), replacement.accepting(all.accepted(), cluster.state())));
  }

  private Plan replace(ClusterSpec spec) {
    Replacement replacement = new Replacement(spec, request("k8s-node1", false), "k8s-node6");
    ClusterState now = cluster.state();
    Plan plan = replacement.addingFirst(growth(replacement, now), now, NO_PODS, references());
    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.leftOut()).isEmpty();
    return plan;
  }

  @Test
  void theLastListThatEachMemberGetsHasOnlyThoseThatStay() {
    Map<String, List<String>> lists = new HashMap<>();
    for (Step step : replace(Specs.of(ini("1236", "45"))).steps()) {
      if (step.action() instanceof EtcdAction.PeerList list) {
        lists.put(step.host(), list.peers());
      }
    }

    assertThat(lists).containsOnlyKeys("k8s-node2", "k8s-node3", "k8s-node6");
    assertThat(lists.values())
        .allSatisfy(list -> assertThat(list).hasSize(3).noneMatch(it -> it.contains(".70.11:")));
  }

  @Test
  void theProxyOfANewWorkerForgetsTheOldHostToo() {
    assertThat(Plans.action(replace(Specs.of(ini("123", "456"))), "proxy/k8s-node6"))
        .isEqualTo(
            new ControlPlaneAction.UpdateProxy(List.of("10.200.70.12:6443", "10.200.70.13:6443")));
  }

  @Test
  void noSnapshotIsPutOnTheHostThatLeavesAndTheNewMemberStillWaitsForOne() {
    Plan plan = replace(Specs.of(ini("1236", "45")));

    assertThat(plan.steps())
        .filteredOn(step -> step.action() instanceof EtcdAction.Snapshot)
        .extracting(Step::host)
        .containsExactly("k8s-node2", "k8s-node2");
    assertThat(Plans.before(plan, "learner/k8s-node6")).contains("snapshot/k8s-node2");
  }

  private static List<String> advised(Plan plan) {
    return plan.notes().stream().map(Note::lines).flatMap(List::stream).toList();
  }

  /// By Kubespray's rule, in the order of the group.
  private static List<String> kubespraysNames(ClusterSpec spec) {
    return spec.with(Role.ETCD).stream()
        .map((HostSpec host) ->
            host.etcdMemberName().orElseGet(() -> "etcd" + host.etcdPlace().orElseThrow()))
        .toList();
  }

  private static ClusterSpec with(String ini, List<String> lines) {
    return Specs.of(
        ini.replace("[kube_control_plane]", String.join("\n", lines) + "\n[kube_control_plane]"));
  }

  @Test
  void withTheAdvisedLinesKubesprayKeepsTheNamesAfterAReplacement() {
    Plan plan = replace(Specs.of(ini("1236", "45")));

    assertThat(kubespraysNames(with(ini("236", "45"), advised(plan))))
        .containsExactly("etcd2", "etcd3", "etcd4");
    assertThat(advised(replace(with(ini("1236", "45"), advised(plan))))).isEmpty();
  }

  @Test
  void theSameWhereTheOldHostIsDeadAndGoesFirst() {
    Health dead = new Health.Unhealthy("dead");
    cluster.node("k8s-node1", 11, Map.of(Clusters.CONTROL_PLANE_LABEL, ""), List.of(), dead);
    cluster.members.clear();
    cluster.member("etcd2", 12).member("etcd3", 13).member("etcd1", 11, false, dead);
    ClusterSpec spec = Specs.of(ini("1236", "45"));
    ClusterState now = cluster.state();
    Replacement replacement = new Replacement(spec, request("k8s-node1", true), "k8s-node6");
    RemovalRequest leaving = replacement.leaving(now);
    ClusterState removed =
        BeforeAndAfter.of(spec, now, references(), leaving.known(spec, now)).after();

    Plan plan =
        replacement.removingFirst(
            Removal.plan(spec, now, NO_PODS, references(), leaving),
            growth(replacement, removed),
            now,
            removed);

    assertThat(kubespraysNames(with(ini("236", "45"), advised(plan))))
        .containsExactly("etcd2", "etcd3", Plans.learner(plan, "k8s-node6").name());
    assertThat(plan.notes().toString()).doesNotContain("would name it");
  }

  @Test
  void noLinesAreAdvisedWhereNoPositionChanges() {
    ClusterSpec spec = Specs.of(ini("123", "45"));

    assertThat(remove(spec, "k8s-node3").steps()).isNotEmpty();
    assertThat(advised(remove(spec, "k8s-node3"))).isEmpty();
    assertThat(advised(remove(spec, "k8s-node1")))
        .containsExactly("k8s-node2 etcd_member_name=etcd2", "k8s-node3 etcd_member_name=etcd3");
  }

  @Test
  void anInventoryInYamlGetsItsLinesInYaml() throws IOException {
    String yaml =
        "all:\n  hosts:\n%s  children:\n    kube_control_plane:\n      hosts: &three\n%s    etcd:\n      hosts: *three\n";
    ClusterSpec before =
        yaml(
            yaml.formatted(
                lines("123", "    k8s-node%1$c: {ip: 10.200.70.1%1$c}\n"),
                lines("123", "        k8s-node%c:\n")));

    String advised = String.join("\n", advised(remove(before, "k8s-node1")));

    assertThat(
            kubespraysNames(
                yaml(yaml.formatted(advised.indent(4), lines("23", "        k8s-node%c:\n")))))
        .containsExactly("etcd2", "etcd3");
  }

  private ClusterSpec yaml(String text) throws IOException {
    Path file = Files.writeString(folder.resolve("hosts.yaml"), text);
    return ClusterSpec.of(InventoryReader.read(List.of(file), List.of()));
  }
}

package io.kubegraft.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.model.ModelCluster.Member;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.Plans;
import io.kubegraft.plan.role.Grafting;
import io.kubegraft.plan.role.RoleChange;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.plan.step.CompanionAction;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Handling;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.TurnAction;
import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.release.Minor;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What holds for every operation, whoever is killed or dies.
final class Laws {
  private Laws() {}

  /// Does one change of a step, and holds the cluster afterwards against the cluster before.
  ///
  /// @param leaving hosts that the operator has named
  static void during(ModelCluster cluster, Set<String> leaving, Runnable change) {
    boolean quorum = cluster.hasQuorum();
    boolean api = !cluster.machines(cluster::serves).isEmpty();
    List<Member> members = List.copyOf(cluster.members);
    List<Member> voters = cluster.voters();
    List<Machine> nodes = cluster.machines(host -> host.registered && host.kubeletRuns);

    change.run();

    assertThat(cluster.members.size() - cluster.voters().size()).as("learners").isLessThan(2);
    if (!quorum) {
      return;
    }
    assertThat(cluster.hasQuorum()).as("etcd keeps its quorum").isTrue();
    assertThat(!api || !cluster.machines(cluster::serves).isEmpty())
        .as("an API server serves")
        .isTrue();
    assertThat(members.equals(cluster.members) || cluster.snapshots > 0)
        .as("a snapshot comes before a change of members")
        .isTrue();
    assertThat(
            Stream.concat(
                    voters.stream()
                        .filter(it -> !cluster.members.contains(it) || !it.host.etcdData)
                        .map(it -> it.host)
                        .filter(host -> host.on),
                    nodes.stream().filter(host -> !host.registered || !host.kubeletRuns))
                .map(host -> host.name)
                .filter(name -> !leaving.contains(name)))
        .as("stopped or removed, and not named")
        .isEmpty();
    versionsFit(cluster);
  }

  private static void versionsFit(ModelCluster cluster) {
    IntSummaryStatistics servers =
        cluster.machines(host -> host.serverRuns).stream()
            .mapToInt(host -> minor(host.server))
            .summaryStatistics();
    assertThat(servers.getMax() - servers.getMin())
        .as("minor versions between API servers")
        .isLessThan(2);
    for (Machine host : cluster.machines(it -> it.registered)) {
      assertThat(minor(host.kubelet))
          .as("the kubelet of %s", host.name)
          .isBetween(servers.getMax() - Minor.SKEW, servers.getMin());
    }
  }

  private static int minor(String version) {
    return Minor.in(version).orElseThrow().minor();
  }

  /// Before a step of an upgrade: the operator's check has passed in this run, with the version
  /// that runs, and a pass waits for the rollout of the last one.
  static void mayGoOn(ModelCluster cluster, Step step) {
    if (step.action() instanceof UpgradeAction.SendRelease) {
      assertThat(cluster.rolling).as("kube-proxy is rolled out before the next pass").isFalse();
    }
    if (cluster.checks
        && (step.action() instanceof UpgradeAction.SendRelease
            || step.action() instanceof TurnAction.Cordon
            || step.action() instanceof UpgradeAction.Kubelet
            || step.action() instanceof CompanionAction.Member)) {
      assertThat(cluster.checked)
          .as("checked before %s", step.id())
          .isEqualTo(
              cluster.machines(Machine::isControlPlane).stream()
                  .map(host -> host.server)
                  .min(Comparator.naturalOrder()));
    }
  }

  /// The model does one step at a time. A real run does several, so two that take a server or a
  /// member away must wait for each other, by the plan or by their lane.
  static void neverTwoDisruptionsAtOnce(Plan plan, ModelCluster cluster) {
    List<Step> away =
        plan.steps().stream()
            // It restarts only API servers that nobody can use.
            .filter(step -> !(step.action() instanceof CertificateAction.Reviving))
            // A restore stops all of them.
            .filter(step -> !step.part().phase().name().startsWith("RESTORE"))
            .filter(step ->
                switch (step.disrupts()) {
                  case Disruption.ChangesMembership _, Disruption.Stops _ -> true;
                  case Disruption.Restarts _ ->
                      cluster.machine(step.host()).manifests
                          || cluster.machine(step.host()).etcdData;
                  case Disruption.None _, Disruption.Evicts _ -> false;
                })
            .toList();
    for (int i = 1; i < away.size(); i++) {
      Set<String> before = Plans.before(plan, away.get(i).id());
      for (Step other : away.subList(0, i)) {
        assertThat(before.contains(other.id()) || (isAlone(other) && isAlone(away.get(i))))
            .as("%s waits for %s", away.get(i).id(), other.id())
            .isTrue();
      }
    }
  }

  /// Whatever is wrong with a change shows on one working node, and its failure holds up the
  /// others.
  static void oneNodeGoesFirst(Plan plan, Predicate<String> working) {
    List<Step> disturbing =
        plan.steps().stream()
            .filter(step -> (step.drains() || step.restartsKubelet()) && working.test(step.host()))
            .toList();
    for (Step step : disturbing.stream().skip(1).toList()) {
      assertThat(Plans.before(plan, step.id()))
          .as("what %s waits for", step.id())
          .contains(disturbing.getFirst().id());
    }
  }

  private static boolean isAlone(Step step) {
    return step.lane() == Handling.Lane.ALONE || step.lane() == Handling.Lane.ALONE_WITHOUT_JOINS;
  }

  /// In the end nothing is half done, and nothing names a host that has left.
  static void allAgrees(ModelCluster cluster) {
    assertThat(cluster.members).allMatch(member -> !member.learner && member.isUp());
    Set<String> gone =
        cluster.machines(host -> !host.isControlPlane()).stream()
            .map(host -> "https://" + host.address() + ":6443")
            .collect(Collectors.toSet());
    assertThat(
            List.of(
                cluster.clusterInfo,
                cluster.kubeProxyServer,
                "https://" + cluster.endpoint.orElse("")))
        .noneMatch(gone::contains);
    for (Machine host : cluster.machines(it -> it.registered)) {
      assertThat(
              host.isReady()
                  && !host.cordoned
                  && !host.taints.contains(Grafting.TAINT)
                  && !host.labels.containsKey(RoleChange.LABEL))
          .as("%s is in service", host.name)
          .isTrue();
      assertThat(host.kubeconfigs.values())
          .as("kubeconfigs of %s", host.name)
          .noneMatch(gone::contains);
      if (!host.upstreams.isEmpty()) {
        assertThat(host.upstreams).as("proxy of %s", host.name).isEqualTo(cluster.apiAddresses());
      }
      assertThat(cluster.serves(host))
          .as("%s serves the API", host.name)
          .isEqualTo(host.isControlPlane());
    }
    if (!cluster.stacked) {
      assertThat(cluster.etcdEndpoints).isEqualTo(cluster.clientUrls());
      cluster
          .machines(Machine::isControlPlane)
          .forEach(host ->
              assertThat(host.asks)
                  .as("--etcd-servers of %s", host.name)
                  .hasSameElementsAs(cluster.clientUrls()));
      cluster.members.forEach(member ->
          assertThat(member.host.peers)
              .as("etcd.env of %s", member.host.name)
              .hasSameElementsAs(cluster.peers()));
    }
  }
}

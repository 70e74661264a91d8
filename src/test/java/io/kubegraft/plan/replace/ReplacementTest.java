package io.kubegraft.plan.replace;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.Clusters;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.Specs;
import io.kubegraft.plan.role.Grafting;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.ControlPlaneAction.KubeadmConfig;
import io.kubegraft.plan.step.ControlPlaneAction.UpdateApiServer;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.Eviction;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.RemovalAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Two plans become one.
class ReplacementTest {
  private static final Disruption RESTART = new Disruption.Restarts("kube-apiserver", "stays");

  private final Clusters cluster = new Clusters();
  private final ClusterSpec spec = Specs.example("2-add-worker.ini");

  @Test
  void whatComesSecondWaitsForAllOfTheFirst() {
    StepList adding = new StepList();
    Step runtime =
        adding
            .in(Phase.WORKERS)
            .add("new", new Action.StartRuntime("containerd.service"), "", List.of());
    adding
        .in(Phase.WORKERS)
        .add("new", new KubeadmConfig(List.of("a"), List.of()), "", List.of(runtime));
    StepList removing = new StepList();
    Step cordon =
        removing
            .in(Phase.WORKERS)
            .add("old", new RemovalAction.Cordon("old", List.of()), "", List.of());
    removing
        .in(Phase.WORKERS)
        .add("new", new KubeadmConfig(List.of("b"), List.of()), "", List.of(cordon));

    Plan plan = JoinedPlans.of(plan(adding), plan(removing), cluster.state());

    assertThat(plan.steps())
        .extracting(Step::id)
        .containsExactly(
            "runtime/new", "kubeadm-config/new", "cordon/old", "kubeadm-config/new/again");
    assertThat(plan.steps().get(2).after()).containsExactly("kubeadm-config/new");
    assertThat(plan.steps().get(3).after()).containsExactly("cordon/old");
  }

  @Test
  void anApiServerIsRestartedOnceAndGetsAllNames() {
    StepList adding = new StepList();
    Step join =
        adding
            .in(Phase.WORKERS)
            .add("new", new Action.StartRuntime("containerd.service"), "", List.of());
    Step update =
        adding
            .in(Phase.WORKERS)
            .add(
                "stays",
                new UpdateApiServer("stays", List.of("old", "new"), List.of("new")),
                RESTART,
                "",
                List.of(join));
    adding
        .in(Phase.WORKERS)
        .add("new", new KubeadmConfig(List.of("a"), List.of()), "", List.of(update));
    StepList removing = new StepList();
    removing
        .in(Phase.WORKERS)
        .add(
            "stays",
            new UpdateApiServer("stays", List.of("new"), List.of()),
            RESTART,
            "",
            List.of());

    Plan plan = JoinedPlans.of(plan(adding), plan(removing), cluster.state());

    assertThat(plan.steps())
        .extracting(Step::id)
        .containsExactly("runtime/new", "kubeadm-config/new", "apiserver/stays");
    assertThat(plan.steps().get(1).after()).containsExactly("runtime/new");
    assertThat(plan.steps().getLast().action())
        .isEqualTo(new UpdateApiServer("stays", List.of("new"), List.of("new")));
  }

  @Test
  void membersOfEtcdAreNotLeftToAStepThatOnlyMakesACertificate() {
    StepList first = new StepList();
    first
        .in(Phase.WORKERS)
        .add(
            "stays",
            new UpdateApiServer("stays", List.of("left"), List.of()),
            RESTART,
            "",
            List.of());
    StepList second = new StepList();
    second
        .in(Phase.WORKERS)
        .add("stays", new UpdateApiServer("stays", List.of("old"), List.of("new")), "", List.of());

    assertThat(JoinedPlans.of(plan(first), plan(second), cluster.state()).steps())
        .extracting(Step::id)
        .containsExactly("apiserver/stays", "apiserver/stays/again");
  }

  @Test
  void nothingBeginsUnlessBothCanBeDone() {
    StepList adding = new StepList();
    adding
        .in(Phase.WORKERS)
        .add("new", new Action.StartRuntime("containerd.service"), "", List.of());
    LeftOut left = new LeftOut("old", Code.REMOVAL, "why", Next.none());
    Plan removing = new Plan(List.of(), List.of(), List.of(left), List.of(), new TreeSet<>());

    Plan plan = JoinedPlans.of(plan(adding), removing, cluster.state());

    assertThat(plan.steps()).isEmpty();
    assertThat(plan.leftOut()).containsExactly(left);
  }

  @Test
  void theOldHostGoesFirstOnlyIfItIsIllOrComesBack() {
    cluster.node("k8s-node5", 15, Map.of(), List.of());
    assertThat(replacement("k8s-node5", "k8s-node6").removesFirst(cluster.state())).isFalse();
    assertThat(replacement("k8s-node5", "k8s-node5").removesFirst(cluster.state())).isTrue();

    cluster.node("k8s-node5", 15, Map.of(), List.of(), new Health.Unhealthy("NotReady"));
    assertThat(replacement("k8s-node5", "k8s-node6").removesFirst(cluster.state())).isTrue();
  }

  @Test
  void aControlPlaneWhoseApiServerIsDownGoesFirstThoughItsNodeIsReady() {
    assertThat(replacement("k8s-node1", "k8s-node6").removesFirst(cluster.state())).isFalse();

    cluster.servers.replaceAll(server -> server.with(new Health.Unhealthy("refused")));

    assertThat(replacement("k8s-node1", "k8s-node6").removesFirst(cluster.state())).isTrue();
  }

  @Test
  void theOnlyControlPlaneIsNotRemovedInTheRunThatAddsTheNextOne() {
    StepList adding = new StepList();
    adding
        .in(Phase.WORKERS)
        .add("k8s-node2", new Action.StartRuntime("containerd.service"), "", List.of());
    ClusterSpec all = Specs.example("4-add-etcd.ini");
    Replacement replacement = new Replacement(all, leavers("k8s-node1"), "k8s-node2");

    Optional<Refusal> refusal = replacement.inTwoRuns(plan(adding), cluster.state());

    assertThat(
            refusal
                .orElseThrow()
                .next()
                .inWords(Operator.unknown().changingBy("replace k8s-node1 k8s-node2")))
        .isEqualTo(
            """
            kubegraft apply --accept-even --limit 'k8s-node2'   # adds it
            kubegraft replace k8s-node1 k8s-node2   # then does the rest\
            """);
    assertThat(replacement.inTwoRuns(plan(new StepList()), cluster.state()))
        .as("nothing is to be added any more")
        .isEmpty();
    cluster.coordinator = "k8s-node3";
    assertThat(replacement.inTwoRuns(plan(adding), cluster.state())).isEmpty();
  }

  @Test
  void aHostThatComesBackIsRemovedOnce() {
    cluster.nodes.remove("k8s-node5");
    assertThat(replacement("k8s-node5", "k8s-node5").isRemoved(cluster.state())).isTrue();

    cluster.node("k8s-node5", 15, Map.of(), List.of(), new Health.Unhealthy("NotReady"));
    assertThat(replacement("k8s-node5", "k8s-node5").isRemoved(cluster.state())).isFalse();
    assertThat(replacement("k8s-node5", "k8s-node6").isRemoved(cluster.state())).isFalse();

    cluster.node(
        "k8s-node5", 15, Map.of(), List.of(Grafting.TAINT), new Health.Unhealthy("NotReady"));
    assertThat(replacement("k8s-node5", "k8s-node5").isRemoved(cluster.state())).isTrue();

    cluster.node("k8s-node5", 15, Map.of(), List.of());
    assertThat(replacement("k8s-node5", "k8s-node5").isRemoved(cluster.state()))
        .as("one that is well is replaced when that is asked for")
        .isFalse();
  }

  @Test
  void aHostInServiceTakesNobodysPlace() {
    joined("k8s-node4", 14, 10, false);
    joined("k8s-node5", 15, 20, false);

    Refusal refusal =
        replacement("k8s-node5", "k8s-node4").inService(cluster.state()).orElseThrow();

    assertThat(refusal.what())
        .isEqualTo("k8s-node4 is already in the cluster, as a worker: it can't replace k8s-node5");
    assertThat(refusal.next().inWords(Operator.unknown()))
        .startsWith("kubegraft remove k8s-node5   # only removes k8s-node5");
  }

  @Test
  void aWorkerInServiceDoesNotReplaceAControlPlane() {
    joined("k8s-node5", 15, 20, false);

    assertThat(replacement("k8s-node1", "k8s-node5").inService(cluster.state())).isPresent();
  }

  /// The new host goes first, and joined last: a run that was cut off then has no other trace.
  @Test
  void aReplacementThatWasCutOffGoesOn() {
    joined("k8s-node4", 14, 10, false);
    joined("k8s-node5", 15, 20, false);
    assertThat(replacement("k8s-node4", "k8s-node5").inService(cluster.state())).isEmpty();

    joined("k8s-node5", 15, 20, true);
    assertThat(replacement("k8s-node5", "k8s-node4").inService(cluster.state()))
        .as("the old one is leaving")
        .isEmpty();

    cluster.nodes.remove("k8s-node5");
    assertThat(replacement("k8s-node5", "k8s-node4").inService(cluster.state()))
        .as("the old one has left")
        .isEmpty();
  }

  @Test
  void aNewHostThatGetsNothingToDoIsNamed() {
    StepList removing = new StepList();
    removing
        .in(Phase.WORKERS)
        .add("k8s-node4", new RemovalAction.Cordon("k8s-node4", List.of()), "", List.of());
    Plan growth = plan(new StepList());
    Plan whole = JoinedPlans.of(growth, plan(removing), cluster.state());

    assertThat(replacement("k8s-node4", "k8s-node5").telling(growth, whole).notes())
        .containsExactly(new Note("k8s-node5 is in service already: only k8s-node4 is removed"));
  }

  @Test
  void ofTwoHostsWithEtcdAloneTheEvenNumberTellsThatOneReplacesTheOther() {
    ClusterSpec etcd =
        Specs.of(
            """
            [all]
            k8s-node1 ip=10.200.70.11
            db1 ip=10.200.70.21
            db2 ip=10.200.70.22
            db3 ip=10.200.70.23
            [kube_control_plane]
            k8s-node1
            [etcd]
            k8s-node1
            db1
            db2
            db3
            """);
    Replacement replacement = new Replacement(etcd, leavers("db1"), "db2");
    cluster.member("etcd2", 21).member("etcd3", 22);
    assertThat(replacement.inService(cluster.state())).isPresent();

    cluster.member("etcd4", 23);
    assertThat(replacement.inService(cluster.state())).isEmpty();
  }

  /// A dead host leaves before the new one is added.
  @Test
  void aDeadHostIsNotReplacedByOneInService() {
    joined("k8s-node4", 14, 10, true);
    joined("k8s-node5", 15, 20, false);
    RemovalRequest dead =
        new RemovalRequest(
            List.of("k8s-node4"),
            RemovalRequest.Part.ALL,
            new Eviction(false, false, 300),
            RemovalRequest.Accepted.NOTHING,
            true);

    Optional<Refusal> refusal = new Replacement(spec, dead, "k8s-node5").inService(cluster.state());

    assertThat(refusal.orElseThrow().next().inWords(Operator.unknown()))
        .startsWith("kubegraft remove k8s-node4 --offline   # only removes k8s-node4");
  }

  @Test
  void anApiServerThatListsAllMembersInTheEndIsNotRestarted() {
    cluster.server("stays", 11, List.of("back", "other"));
    StepList removing = new StepList();
    removing
        .in(Phase.WORKERS)
        .add(
            "stays",
            new UpdateApiServer("stays", List.of("other"), List.of()),
            RESTART,
            "",
            List.of());
    StepList adding = new StepList();
    adding
        .in(Phase.WORKERS)
        .add(
            "back",
            new EtcdAction.AddLearner("etcd3", "", "back", List.of(), List.of()),
            "",
            List.of());
    assertThat(JoinedPlans.of(plan(removing), plan(adding), cluster.state()).steps())
        .extracting(Step::id)
        .containsExactly("learner/back");

    adding
        .in(Phase.WORKERS)
        .add(
            "stays",
            new UpdateApiServer("stays", List.of("back", "other"), List.of("name")),
            RESTART,
            "it does not list all etcd members",
            List.of());
    Plan plan = JoinedPlans.of(plan(removing), plan(adding), cluster.state());

    assertThat(plan.disruptions()).isEmpty();
    assertThat(plan.steps().getLast().why()).contains("it already lists these members");
  }

  @Test
  void asManyVotersAsBeforeAreNoQuestion() {
    StepList adding = new StepList();
    assertThat(replacement("k8s-node5", "k8s-node6").leavingLast(plan(adding)).accepted())
        .isEqualTo(RemovalRequest.Accepted.NOTHING);

    adding
        .in(Phase.WORKERS)
        .add("k8s-node6", new EtcdAction.Promote("etcd5", "url"), "", List.of());

    assertThat(
            replacement("k8s-node5", "k8s-node6").leavingLast(plan(adding)).accepted().evenVoters())
        .isTrue();
  }

  /// @param second when it joined
  private void joined(String name, int last, long second, boolean cordoned) {
    cluster.node(name, last, Map.of(), List.of());
    cluster.nodes.computeIfPresent(
        name,
        (_, node) ->
            new Node(
                node.name(),
                node.addresses(),
                node.internalIp(),
                node.ready(),
                cordoned,
                node.labels(),
                node.taints(),
                node.kubeletVersion(),
                node.containerRuntime(),
                node.architecture(),
                node.osImage(),
                node.kernel(),
                node.machineId(),
                node.systemUuid(),
                Instant.ofEpochSecond(second)));
  }

  private Replacement replacement(String old, String newcomer) {
    return new Replacement(spec, leavers(old), newcomer);
  }

  private static RemovalRequest leavers(String old) {
    return new RemovalRequest(
        List.of(old),
        RemovalRequest.Part.ALL,
        new Eviction(false, false, 300),
        RemovalRequest.Accepted.NOTHING,
        false);
  }

  private static Plan plan(StepList steps) {
    return new Plan(steps.all(), List.of(), List.of(), List.of(), new TreeSet<>());
  }
}

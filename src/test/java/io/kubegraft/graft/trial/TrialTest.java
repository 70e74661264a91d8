package io.kubegraft.graft.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kubegraft.graft.step.StepException;
import io.kubegraft.plan.trial.Attempt;
import io.kubegraft.plan.trial.Attempt.Kind;
import io.kubegraft.plan.trial.Verdict;
import io.kubegraft.plan.trial.Verdict.Finding;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Operator;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Whose fault a failure is. node6 is on trial beside node4; node1 is the control plane.
class TrialTest {
  private ModelProbes cluster = new ModelProbes(6);

  @AfterEach
  void noPodIsLeft() {
    assertThat(cluster.running).isEmpty();
  }

  private String pass(String node, Optional<String> sibling, Duration patience) {
    return TrialGate.of(cluster, ModelProbes.party(node), sibling.map(ModelProbes::party), patience)
        .pass("keeps its taint", (_, _, _) -> {});
  }

  private String pass() {
    return pass("node6", Optional.of("node4"), Duration.ZERO);
  }

  private StepException failure() {
    StepException failure = catchThrowableOfType(StepException.class, this::pass);
    assertThat(failure).as("the trial fails").isNotNull();
    return failure;
  }

  private Verdict verify() {
    return ManyTrials.of(
        cluster,
        cluster.nodes.stream().map(ModelProbes::party).toList(),
        Optional.empty(),
        _ -> {});
  }

  private static boolean touches(Attempt attempt, String node) {
    return attempt.from().equals(node) || attempt.to().equals(node);
  }

  @Test
  void aGoodNodeNeedsItsPodAndItsSiblings() {
    assertThat(pass()).isEqualTo("; smoke test passed");
    assertThat(cluster.started).hasValue(2);
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"ASK", "SERVING"})
  void whatFailsOnlyHereIsAFault(Kind kind) {
    cluster.closed = it -> it.kind() == kind && touches(it, "node6");

    StepException failure = failure();

    assertThat(failure.code()).isEqualTo(Code.TRIAL);
    assertThat(failure)
        .hasMessageContainingAll("node6 failed", "keeps its taint", "- " + kind.failed());
    assertThat(failure.next().inWords(Operator.unknown()))
        .contains(kind.advice(), "apply --skip-smoke-test");
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"ASK", "SERVING"})
  void whatFailsOnASiblingAsWellIsANote(Kind kind) {
    cluster.closed = it -> it.kind() == kind;

    assertThat(pass()).contains("Note: ", kind.failed()).doesNotContain("passed");
  }

  @Test
  void aNoteHidesNoFault() {
    cluster.closed =
        it -> it.kind() == Kind.POD || (it.kind() == Kind.KUBELET && it.to().equals("node6"));

    assertThat(failure())
        .hasMessageContainingAll(
            "- " + Kind.KUBELET.failed(), "Not caused by this node: " + Kind.POD.failed());
  }

  @Test
  void aWayThatIsClosedOnlyTowardsTheNodeIsItsFault() {
    cluster.closed = it -> it.kind() == Kind.POD && it.to().equals("node6");

    assertThat(failure()).hasMessageContaining("closed from node4 to node6");
  }

  @Test
  void aBrokenSiblingIsNotTheNodesFault() {
    cluster.closed = it -> it.kind().isBetweenPods() && touches(it, "node4");

    assertThat(pass()).contains("Note: ");
  }

  @Test
  void whereTheSiblingsPodDoesNotStartAnotherIsReachedAndWhatCantBeComparedIsAFault() {
    cluster.closed = it -> it.kind() == Kind.START && it.from().equals("node4");
    assertThat(pass()).contains("Note: ");
    assertThat(cluster.started).hasValue(3);

    cluster.closed = cluster.closed.or(it -> it.kind() == Kind.DNS);
    assertThat(failure()).hasMessageContaining("- " + Kind.DNS.failed());
  }

  @Test
  void inAClusterOfTwoAPolicyIsToldFromAClosedPort() {
    cluster = new ModelProbes(2);
    cluster.closed = it -> it.kind() == Kind.POD;
    assertThat(pass("node2", Optional.of("node1"), Duration.ZERO)).contains("Note: ");

    cluster.closed = it -> it.kind() == Kind.POD && touches(it, "node2");
    assertThatThrownBy(() -> pass("node2", Optional.of("node1"), Duration.ZERO))
        .isInstanceOf(StepException.class);
  }

  /// Its CoreDNS waits for it, while it is cordoned.
  @Test
  void theOnlyNodeIsComparedWithNobody() {
    cluster = new ModelProbes(1);
    assertThat(pass("node1", Optional.empty(), Duration.ZERO)).contains("no other node to reach");

    cluster.closed = it -> it.kind() == Kind.DNS;
    assertThat(pass("node1", Optional.empty(), Duration.ZERO))
        .contains("Note: there is no other node");
  }

  @Test
  void aNewApiServerMustReachTheKubeletsThatOthersReach() {
    cluster.servers = List.of("node1", "node6");
    cluster.closed =
        it -> it.kind() == Kind.KUBELET && it.from().equals("node6") && it.to().equals("node4");

    assertThat(failure()).hasMessageContaining("- " + Kind.KUBELET.failed());
  }

  @Test
  void anApiServerThatIsDownIsNamedAndHoldsNoWorkerUp() {
    cluster.servers = List.of("node1", "node2");
    cluster.down = Set.of("node2");

    assertThat(pass()).contains("the API server on node2 is not ready");
  }

  @Test
  void routesThatComeLateAreWaitedFor() {
    AtomicInteger asked = new AtomicInteger();
    cluster.closed =
        it -> it.kind() == Kind.DNS && it.from().equals("node6") && asked.incrementAndGet() < 5;

    assertThat(pass("node6", Optional.of("node4"), Duration.ofMinutes(1)))
        .isEqualTo("; smoke test passed");
  }

  @Test
  void aFaultOutlastsARoundInWhichTheSiblingFailsToo() {
    AtomicInteger rounds = new AtomicInteger();
    cluster.closed =
        it ->
            it.kind() == Kind.KUBELET && (it.to().equals("node6") || rounds.incrementAndGet() == 2);

    assertThatThrownBy(() -> pass("node6", Optional.of("node4"), Duration.ofMillis(1)))
        .hasMessageContaining("- " + Kind.KUBELET.failed());
  }

  /// A policy that is enforced where packets are forwarded spares those for the pod's own node.
  @Test
  void aPolicyIsNoFaultWhereOnlyTheApiServersOwnNodeReachesIt() {
    cluster.closed =
        it ->
            it.kind() == Kind.POD
                || (List.of(Kind.API_SERVICE, Kind.API_SERVER).contains(it.kind())
                    && !it.from().equals("node1"));

    assertThat(pass("node6", Optional.of("node1"), Duration.ZERO)).contains("Note: ");
    assertThat(verify().faults()).isEmpty();
  }

  @Test
  void withoutSuchAPolicyTheApiServersOwnNodeIsASibling() {
    cluster.closed = it -> it.kind() == Kind.API_SERVER && it.from().equals("node6");
    assertThatThrownBy(() -> pass("node6", Optional.of("node1"), Duration.ZERO))
        .hasMessageContaining("- " + Kind.API_SERVER.failed());

    cluster.closed = cluster.closed.or(it -> it.kind() == Kind.POD);
    assertThat(failure()).hasMessageContaining("- " + Kind.API_SERVER.failed());
  }

  @Test
  void anErrorLeavesNoPod() {
    cluster.closed =
        it -> {
          if (it.kind() == Kind.DNS) {
            throw new IllegalStateException("lost");
          }
          return false;
        };

    assertThatThrownBy(this::pass).hasMessage("lost");
  }

  @Test
  void ofManyNodesOnlyTheBrokenOnesAreAtFault() {
    cluster.closed = it -> it.kind() == Kind.POD && (touches(it, "node3") || touches(it, "node5"));

    assertThat(verify().faults()).extracting(Finding::node).containsOnly("node3", "node5");
  }

  @Test
  void aClosedKubeletIsNotTheApiServersFault() {
    cluster.closed = it -> it.kind() == Kind.KUBELET && it.to().equals("node5");

    assertThat(verify().faults()).extracting(Finding::node).containsOnly("node5");
  }

  @Test
  void onePairAmongSixIsFound() {
    cluster.closed = it -> it.kind() == Kind.POD && touches(it, "node2") && touches(it, "node5");

    assertThat(verify().faults()).extracting(Finding::node).containsOnly("node2", "node5");
  }

  @Test
  void aThousandNodesGetAPodEachAndNotAllPairs() {
    cluster = new ModelProbes(1000);

    Verdict verdict = verify();

    assertThat(verdict.faults()).isEmpty();
    assertThat(cluster.started).hasValue(1000);
    assertThat(cluster.attempts.get()).isLessThan(1000 * 16);
    assertThat(
            verdict.attempts().stream()
                .filter(it -> it.kind() == Kind.POD)
                .map(Attempt::from)
                .distinct())
        .hasSize(1000);
  }
}

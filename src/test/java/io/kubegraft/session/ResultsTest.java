package io.kubegraft.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Part;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.RemovalAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.run.Event;
import io.kubegraft.run.Runner.HostEnd;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResultsTest {
  @ParameterizedTest
  @CsvSource(
      nullValues = "-",
      value = {
        // how hosts ended, who was left out, exit code
        "a:GRAFTED, -, 0",
        "a:GRAFTED b:GRAFTED, -, 0",
        "a:GRAFTED b:FAILED, -, 5",
        "a:GRAFTED, c, 5",
        "a:FAILED, -, 6",
        "a:FAILED b:FAILED, -, 6",
        "a:FAILED, c, 6",
        "a:GRAFTED b:STOPPED, c, 7",
        "a:FAILED b:STOPPED, -, 6",
        "a:INTERRUPTED b:STOPPED, -, 130",
        "a:INTERRUPTED, -, 130",
        "a:GRAFTED b:INTERRUPTED, -, 130",
        "a:FAILED b:INTERRUPTED, c, 130"
      })
  void theExitCodeTellsHowMuchWasDone(String ends, String leftOut, int exitCode) {
    assertThat(Results.exitCode(result(ends, leftOut))).isEqualTo(exitCode);
  }

  @ParameterizedTest
  @CsvSource({
    // steps, refusals, hosts left out, exit code without and with --detailed-exitcode
    "0, 0, 0, 0, 0",
    "1, 0, 0, 0, 2",
    "0, 1, 0, 4, 4",
    "1, 0, 1, 5, 5",
    "0, 0, 1, 5, 5"
  })
  void aPlansExitCodeIsTerraformsWhereItIsAskedForAndNothingIsWrong(
      int steps, int refusals, int leftOut, int plain, int detailed) {
    Plan plan =
        new Plan(
            Collections.nCopies(steps, join("a")),
            Collections.nCopies(refusals, new Refusal(Code.ETCD_LEFTOVER, "no", Next.none())),
            Collections.nCopies(leftOut, new LeftOut("b", Code.SUDO, "no", Next.none())),
            List.of(),
            new TreeSet<>());

    assertThat(Results.exitCode(plan, false)).isEqualTo(plain);
    assertThat(Results.exitCode(plan, true)).isEqualTo(detailed);
  }

  @Test
  void everyHostIsEitherGraftedOrNamedAsFailed() {
    Event.RunResult result = result("a:GRAFTED b:FAILED c:INTERRUPTED", null);

    assertThat(result.grafted()).containsExactly("a");
    assertThat(result.failed()).containsExactly("b");
    assertThat(result.unfinished()).containsExactly("c");
    assertThat(result.opened()).containsExactly("k8s-node1");
    assertThat(result.took()).isEqualTo(Duration.ofSeconds(3));
  }

  @Test
  void aHostThatWasPartOfTheClusterIsNoneThatWasGrafted() {
    Plan plan = new Plan(List.of(join("a")), List.of(), List.of(), List.of(), new TreeSet<>());
    Event.RunResult result =
        Results.of(
            Map.of("a", HostEnd.FAILED, "old", HostEnd.GRAFTED),
            plan,
            Set.of("join/a"),
            Set.of(),
            Duration.ZERO);

    assertThat(result.grafted()).isEmpty();
    assertThat(result.outcome()).isEqualTo(Event.Outcome.PARTIAL);
  }

  @Test
  void aFinalCheckThatNeverRanDoesNotMakeAFailedRunPartial() {
    Step check =
        new Step(
            "check-cluster/cp",
            new Part(Phase.RECHECK, ""),
            "cp",
            List.of("join/a"),
            Disruption.none(),
            "",
            new Action.CheckCluster(false));
    Plan plan =
        new Plan(List.of(join("a"), check), List.of(), List.of(), List.of(), new TreeSet<>());

    Event.RunResult result =
        Results.of(
            Map.of("a", HostEnd.FAILED, "cp", HostEnd.GRAFTED),
            plan,
            Set.of("join/a", check.id()),
            Set.of(),
            Duration.ZERO);

    assertThat(result.outcome()).isEqualTo(Event.Outcome.FAILED);
  }

  @Test
  void aNewcomerThatServesIsInServiceThoughItsProxyWaitsForOthers() {
    Step proxy =
        new Step(
            "proxy/a",
            new Part(Phase.WORKERS, ""),
            "a",
            List.of("join/a"),
            Disruption.none(),
            "",
            new ControlPlaneAction.UpdateProxy(List.of("10.200.70.11:6443")));
    Plan plan =
        new Plan(List.of(join("a"), proxy), List.of(), List.of(), List.of(), new TreeSet<>());

    Event.RunResult result =
        Results.of(
            Map.of("a", HostEnd.HELD_UP, "old", HostEnd.HELD_UP, "new", HostEnd.FAILED),
            plan,
            Set.of("proxy/a", "proxy/old", "learner/new"),
            Set.of(),
            Duration.ZERO);

    assertThat(result.grafted()).containsExactly("a");
    assertThat(result.failed()).containsExactly("new");
    assertThat(result.unfinished()).isEmpty();
    assertThat(result.behind()).containsExactlyInAnyOrder("a", "old");
    assertThat(Results.exitCode(result)).isEqualTo(ExitCode.PARTIAL);
  }

  @Test
  void nobodyIsBehindWhereNothingHasComeOrGone() {
    Step proxy =
        new Step(
            "proxy/old",
            new Part(Phase.WORKERS, ""),
            "old",
            List.of("etcd-remove/a"),
            Disruption.none(),
            "",
            new ControlPlaneAction.UpdateProxy(List.of("10.200.70.11:6443")));
    Step leaves =
        new Step(
            "etcd-remove/a",
            new Part(Phase.WORKERS, ""),
            "a",
            List.of(),
            Disruption.none(),
            "",
            new RemovalAction.RemoveMember("etcd1", "id", "url", false, false));
    Plan plan = new Plan(List.of(leaves, proxy), List.of(), List.of(), List.of(), new TreeSet<>());
    Map<String, HostEnd> ends = Map.of("a", HostEnd.INTERRUPTED, "old", HostEnd.INTERRUPTED);

    assertThat(
            Results.of(ends, plan, Set.of("etcd-remove/a", "proxy/old"), Set.of(), Duration.ZERO)
                .behind())
        .isEmpty();
    assertThat(Results.of(ends, plan, Set.of("proxy/old"), Set.of(), Duration.ZERO).behind())
        .containsExactly("old");
  }

  private static Step join(String host) {
    return new Step(
        "join/" + host,
        new Part(Phase.WORKERS, ""),
        host,
        List.of(),
        Disruption.none(),
        "a test wants it",
        new Action.Join(
            "k8s-node1",
            "k8s-node4",
            host,
            "10.200.70.11:6443",
            "sha256:9c1e",
            List.of(),
            Map.of(),
            List.of()));
  }

  private static Event.RunResult result(
      String ends, @org.jspecify.annotations.Nullable String leftOut) {
    Map<String, HostEnd> byHost =
        Stream.of(ends.split(" "))
            .map(end -> end.split(":"))
            .collect(
                Collectors.toMap(
                    end -> end[0], end -> HostEnd.valueOf(end[1]), (a, b) -> a, TreeMap::new));
    Plan plan =
        new Plan(
            byHost.keySet().stream().map(ResultsTest::join).toList(),
            List.of(),
            leftOut == null
                ? List.of()
                : List.of(new LeftOut(leftOut, Code.HOST_SIZE, "unfit", Next.none())),
            List.of(),
            new TreeSet<>());
    Set<String> undone =
        byHost.entrySet().stream()
            .filter(end -> end.getValue() != HostEnd.GRAFTED)
            .map(end -> "join/" + end.getKey())
            .collect(Collectors.toSet());
    return Results.of(byHost, plan, undone, Set.of("k8s-node1"), Duration.ofSeconds(3));
  }
}

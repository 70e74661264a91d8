package io.kubegraft.cluster.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.checks.Check.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class BlameTest {
  private static final Instant NOW = Instant.parse("2026-03-01T10:00:00Z");

  private static HostChange change(boolean clusterWide) {
    return new HostChange(
        "a",
        "a",
        "",
        clusterWide,
        false,
        Map.of("shop/web", "ReplicaSet/web-1"),
        NOW,
        Optional.empty());
  }

  private static Baseline after(HostChange change, CheckResult... before) {
    return Baseline.of("upgrade", NOW, List.of(), List.of(before), Set.of("new")).with(change, NOW);
  }

  private static boolean stops(Baseline baseline, CheckResult result) {
    return !Blame.regressions(List.of(result), baseline, NOW, 20).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "TOKEN, cp, '', false, true",
    "ENDPOINT, '', '', false, true",
    "SCHEDULER, '', '', false, true",
    "CONTROLLER_MANAGER, '', '', false, true",
    "KUBELET_LOGS, cp, a, true, true",
    "KUBELET_LOGS, cp, b, false, true",
    "AGGREGATED_API, cp, v1.metrics, true, true",
    "WRITE, cp, '', true, true",
    "API_SERVICE, '', '', true, true",
    "CLUSTER_DNS, '', '', true, true",
    "OUTSIDE_DNS, a, '', true, true",
    "OUTSIDE_DNS, '', '', false, true",
    "NODE_LEASE, '', a, true, true",
    "NODE_LEASE, '', b, false, false",
    "WORKLOAD, '', shop/web, true, true",
    "WORKLOAD, '', shop/elsewhere, false, true",
    "EVICTION, a, shop/pod, true, true",
    "EVICTION, b, shop/pod, false, false"
  })
  void aFailureStopsTheRunOnlyIfTheChangeCanExplainIt(
      Kind kind, String via, String target, boolean afterNode, boolean afterClusterWide) {
    CheckResult failed = CheckResult.failed(new Check(kind, via, target), "");

    assertThat(stops(after(change(false)), failed)).isEqualTo(afterNode);
    assertThat(stops(after(change(true)), failed)).isEqualTo(afterClusterWide);
    assertThat(stops(after(change(true), failed), failed)).as("failed before").isFalse();
    assertThat(stops(after(change(true)), failed.forOtherCause("edited"))).isFalse();
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void aCheckThatCanNoLongerRunStopsTheRun(Kind kind) {
    CheckResult unknown = CheckResult.unknown(Check.of(kind), "");

    assertThat(stops(after(change(false)), unknown)).isTrue();
    assertThat(stops(after(change(false), unknown), unknown)).isFalse();
  }

  @Test
  void aClusterWideChangeExplainsManySilentNodes() {
    List<CheckResult> silent =
        Stream.of("b", "c")
            .map(node -> CheckResult.failed(new Check(Kind.NODE_LEASE, "", node), ""))
            .toList();

    assertThat(Blame.regressions(silent, after(change(true)), NOW, 20)).isEqualTo(silent);
    assertThat(Blame.regressions(silent, after(change(true)), NOW, 5000)).isEmpty();
  }

  @Test
  void onlyANewServerInheritsWhatFailedThroughAnother() {
    Baseline baseline =
        after(change(true), CheckResult.failed(new Check(Kind.WRITE, "cp1", ""), ""));

    assertThat(stops(baseline, CheckResult.failed(new Check(Kind.WRITE, "new", ""), ""))).isFalse();
    assertThat(stops(baseline, CheckResult.failed(new Check(Kind.WRITE, "cp2", ""), ""))).isTrue();
  }

  @Test
  void anEditHoursBeforeAChangeDoesNotExcuseAWorkload() {
    Instant start = NOW.minus(Duration.ofHours(3));
    Baseline baseline =
        Baseline.of("", start, List.of(), List.of(), Set.of()).with(change(false), NOW);

    assertThat(baseline.times(NOW.plusSeconds(600)))
        .isEqualTo(new Baseline.Times(start, NOW.minusSeconds(120)));
  }

  @ParameterizedTest
  @CsvSource({"9, true", "11, false"})
  void aVerifiedChangeIsASuspectForTenMinutes(int minutes, boolean stops) {
    HostChange verified = change(true).withVerified(Optional.of(NOW.minusSeconds(60L * minutes)));

    assertThat(stops(after(verified), CheckResult.failed(Check.of(Kind.SCHEDULER), "")))
        .isEqualTo(stops);
  }
}

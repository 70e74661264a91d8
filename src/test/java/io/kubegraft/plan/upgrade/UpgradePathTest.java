package io.kubegraft.plan.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.plan.upgrade.UpgradePath.Pass;
import io.kubegraft.release.Minor;
import io.kubegraft.release.Version;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// Which versions lie on the way, and when kubelets follow.
class UpgradePathTest {
  private static Version version(int minor) {
    return new Version(new Minor(1, minor), 3);
  }

  private static List<Pass> path(int server, int kubelet, int target) {
    Version from = version(server);
    return UpgradePath.passes(
        from,
        version(kubelet),
        version(target),
        server == target,
        kubelet == target,
        UpgradePath.needed(from, version(kubelet), new Minor(1, target)).stream()
            .collect(Collectors.toMap(Function.identity(), minor -> version(minor.minor()))));
  }

  private static String told(List<Pass> passes) {
    return passes.stream()
        .map(pass ->
            (pass.controlPlanes() ? "" : "-")
                + pass.version().minor().minor()
                + (pass.kubelets() ? "+kubelets" : ""))
        .collect(Collectors.joining(" "));
  }

  @Test
  void overSevenMinorVersionsKubeletsAreUpgradedThreeTimes() {
    assertThat(told(path(30, 30, 37))).isEqualTo("31 32 33+kubelets 34 35 36+kubelets 37+kubelets");
  }

  @Test
  void kubeletsThatAreAsOldAsTheyMayBeComeFirst() {
    assertThat(told(path(35, 32, 36))).isEqualTo("-35+kubelets 36+kubelets");
  }

  @Test
  void whatIsDoneIsNoPartOfTheWay() {
    assertThat(told(path(36, 36, 36))).isEmpty();
    assertThat(told(path(36, 34, 36))).isEqualTo("-36+kubelets");
    assertThat(told(path(35, 35, 36))).isEqualTo("36+kubelets");
  }

  /// Kubernetes' own policy, from any cluster that keeps it.
  @TestFactory
  Stream<DynamicTest> atNoMomentAreTwoVersionsTooFarApart() {
    return IntStream.range(32, 38)
        .boxed()
        .flatMap(server ->
            IntStream.rangeClosed(server - Minor.SKEW, server)
                .boxed()
                .flatMap(kubelet ->
                    IntStream.rangeClosed(server, 45)
                        .mapToObj(target ->
                            DynamicTest.dynamicTest(
                                "servers 1.%d, kubelets 1.%d, to 1.%d"
                                    .formatted(server, kubelet, target),
                                () -> hold(server, kubelet, target)))));
  }

  private static void hold(int first, int oldest, int target) {
    int server = first;
    int kubelet = oldest;
    for (Pass pass : path(first, oldest, target)) {
      int next = pass.version().minor().minor();
      if (pass.controlPlanes()) {
        assertThat(next - server).isBetween(0, 1);
        server = next;
      }
      assertThat(server - kubelet).isBetween(0, Minor.SKEW);
      if (pass.kubelets()) {
        kubelet = next;
      }
      assertThat(server - kubelet).isBetween(0, Minor.SKEW);
    }
    assertThat(server).isEqualTo(target);
    assertThat(kubelet).isEqualTo(target);
  }
}

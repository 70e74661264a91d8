package io.kubegraft.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kubegraft.graft.RootedHost;
import io.kubegraft.graft.etcd.FewHosts;
import io.kubegraft.observe.api.AgainstFakeApi;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.remote.Host;
import io.kubegraft.run.ClusterLock;
import io.kubegraft.run.RunLock;
import io.kubegraft.view.run.Views;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Two operators, each at a machine of his own, and one cluster.
@Timeout(60)
class LockingTest extends AgainstFakeApi {
  private static final Next BREAKING = Next.applyWith("--break-lock");

  @ParameterizedTest
  @ValueSource(ints = {-5, 0, 5})
  void whoComesSecondIsToldWhoseLockItIsAndHowToTakeItWhateverHisClockSays(int hours) {
    try (KubeApi second = fake.api(Duration.ofSeconds(10), Duration.ofHours(hours));
        RunLock first = locking(api, false, true).acquire("one@there, run 1")) {
      assertThatThrownBy(() -> locking(second, false, true).begin("two"))
          .isInstanceOfSatisfying(
              RefusedException.class,
              refused ->
                  assertThat(refused.problem().inWords(Operator.unknown()))
                      .containsPattern("one@there, run 1, started \\d s ago, last seen \\d s ago")
                      .contains("Nothing was changed", "kubegraft apply --break-lock"));
      assertThat(first.lost()).isEmpty();
    }
  }

  @Test
  void aLockIsTakenFromAnotherOnlyAfterAYes() {
    try (RunLock first = locking(api, false, true).acquire("one")) {
      assertThatThrownBy(() -> locking(api, true, false).begin("two"))
          .isInstanceOf(RefusedException.class)
          .hasMessageContaining("Nothing was changed");
      assertThat(first.lost()).isEmpty();

      try (Locking agreed = locking(api, true, true)) {
        agreed.begin("two");
        await()
            .untilAsserted(() ->
                assertThat(first.lost())
                    .contains("another run has taken over the cluster lock: two"));
        try (RunLock second = agreed.acquire("two, run 2")) {
          assertThat(second.lost()).isEmpty();
          assertThat(ClusterLock.atWork(api)).map(ClusterLock.Holder::name).contains("two, run 2");
        }
      }
    }
    assertThat(fake.paths("/apis/coordination.k8s.io")).isEmpty();
  }

  @Test
  void aLockThatWasTakenForARunThatDoesNotBeginIsGivenBack() {
    try (RunLock _ = locking(api, false, true).acquire("one");
        Locking agreed = locking(api, true, true)) {
      agreed.begin("two");
    }

    assertThat(fake.paths("/apis/coordination.k8s.io")).isEmpty();
  }

  @Test
  void whereNobodyHoldsTheLockNobodyIsAsked() {
    try (Locking free = locking(api, true, false)) {
      free.begin("one");
    }

    assertThat(ClusterLock.atWork(api)).isEmpty();
  }

  private static Locking locking(KubeApi from, boolean breaking, boolean yes) {
    return new Locking(Locks.of(from), breaking, new Consent(yes, Views.Format.TEXT), BREAKING);
  }

  private static Locking onHosts(boolean breaking, Host... hosts) {
    List<String> names = Stream.of(hosts).map(Host::name).toList();
    return new Locking(
        new HostLocks(new FewHosts(List.of(hosts)), names, List.of()),
        breaking,
        new Consent(true, Views.Format.TEXT),
        BREAKING);
  }

  private static RootedHost host(Path folder, String name) {
    RootedHost host = new RootedHost(name, folder.resolve(name));
    host.file("/proc/uptime", "1000.00 0.00\n");
    return host;
  }

  @Test
  void withoutAnApiTheLockStopsASecondOperatorAndNotASecondCluster(@TempDir Path folder) {
    RootedHost a = host(folder, "a");
    RootedHost b = host(folder, "b");
    try (RunLock first = onHosts(false, b, host(folder, "c")).acquire("one");
        RunLock elsewhere = onHosts(false, host(folder, "other")).acquire("two")) {
      assertThatThrownBy(() -> onHosts(false, a, b).begin("three"))
          .hasMessageContaining("one, started");
      assertThatThrownBy(() -> onHosts(false, a, b).acquire("three"))
          .hasMessageContaining("one, started");

      assertThat(a.path("/run")).isEmptyDirectory();
      assertThat(first.lost().or(elsewhere::lost)).isEmpty();
    }
    assertThat(b.path("/run")).isEmptyDirectory();
  }

  @Test
  void aLockOnHostsIsTakenOverByBreakLockAndItsHolderLearnsOfIt(@TempDir Path folder) {
    RootedHost a = host(folder, "a");
    try (RunLock first = onHosts(false, a, host(folder, "b")).acquire("one");
        Locking agreed = onHosts(true, a)) {
      agreed.begin("two");

      await()
          .untilAsserted(() ->
              assertThat(first.lost())
                  .contains("another run has taken over the cluster lock: two"));
    }
  }

  @Test
  void aLockOnAHostExpiresByThatHostsUptimeAndADamagedOneAtOnce(@TempDir Path folder) {
    RootedHost a = host(folder, "a");
    try (RunLock _ = onHosts(false, a).acquire("one")) {
      a.file("/proc/uptime", "1300.00 0.00\n");
      onHosts(false, a).acquire("two").close();
    }
    a.file("/run/kubegraft.lock", "half of a {");

    try (RunLock _ = onHosts(false, a).acquire("three")) {
      assertThat(a.text("/run/kubegraft.lock")).contains("three");
    }
  }
}

package io.kubegraft.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Connections that nobody uses, through a real sshd. It is the client's port that tells one from
/// the next.
@Timeout(120)
@Tag("integration")
class IdleLinksTest {
  private static final Duration SOON = Duration.ofSeconds(30);
  private static final Duration LONG = Duration.ofHours(1);
  private static final List<String> NAMES = List.of("node1", "node2", "node3", "node4");

  @TempDir private Path folder;

  @Test
  void whereManyHostsAreVisitedTheLongestIdleIsHungUpAndOpenedAgainWhenItIsNeeded() {
    try (Sshd sshd = Sshd.start(folder);
        SshFleet fleet = fleet(sshd, new IdleLinks(2, LONG))) {
      List<String> first = NAMES.stream().map(name -> connection(fleet, name)).toList();

      assertThat(connection(fleet, "node4")).isEqualTo(first.get(3));
      assertThat(connection(fleet, "node3")).isEqualTo(first.get(2));
      assertThat(connection(fleet, "node1")).isNotEqualTo(first.getFirst());
    }
  }

  @Test
  void oneThatIsIdleForLongIsHungUpWithoutAnother() {
    try (Sshd sshd = Sshd.start(folder);
        SshFleet fleet = fleet(sshd, new IdleLinks(10, Duration.ofMillis(1)))) {
      String first = connection(fleet, "node1");

      Awaitility.await().until(() -> !connection(fleet, "node1").equals(first));
    }
  }

  @Test
  void oneWithATunnelStays() {
    try (Sshd sshd = Sshd.start(folder);
        SshFleet fleet = fleet(sshd, new IdleLinks(0, LONG))) {
      List<String> seen = new ArrayList<>();
      try (Host.Tunnel tunnel = fleet.host("node1").tunnel(Sshd.ADDRESS, 1)) {
        assertThat(tunnel.localPort()).isPositive();
        for (String name : List.of("node1", "node2", "node3", "node1")) {
          seen.add(connection(fleet, name));
        }
      }

      assertThat(seen.getLast()).isEqualTo(seen.getFirst());
      Awaitility.await().until(() -> !connection(fleet, "node1").equals(seen.getFirst()));
    }
  }

  @Test
  void oneWithARunningCommandStays() {
    try (Sshd sshd = Sshd.start(folder);
        SshFleet fleet = fleet(sshd, new IdleLinks(0, Duration.ofMillis(1)))) {
      assertThat(fleet.host("node1").run("sleep 0.5; echo whole", SOON).stdout())
          .isEqualTo("whole\n");
    }
  }

  private static SshFleet fleet(Sshd sshd, IdleLinks idle) {
    return SshFleet.of(NAMES.stream().map(sshd::access).toList(), sshd.settings(), idle);
  }

  private static String connection(SshFleet fleet, String name) {
    return fleet.host(name).run("with_login printenv SSH_CONNECTION", SOON).stdout().strip();
  }
}

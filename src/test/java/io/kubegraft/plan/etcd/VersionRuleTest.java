package io.kubegraft.plan.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.release.Minor;
import io.kubegraft.release.Version;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// When a member may get another version now.
class VersionRuleTest {
  private static final Version OLD = Version.parse("3.5.35").orElseThrow();
  private static final Version NEW = Version.parse("3.6.16").orElseThrow();

  /// @param versions an empty one is a member that does not answer
  private static EtcdState running(String... versions) {
    return new EtcdState(
        Set.of("c1"),
        IntStream.range(0, versions.length)
            .mapToObj(i ->
                new EtcdMember(
                    "a" + i,
                    "etcd" + i,
                    List.of(),
                    List.of(),
                    false,
                    i == 0,
                    versions[i].isEmpty() ? new Health.Unhealthy("silent") : Health.healthy(),
                    1,
                    1,
                    versions[i]))
            .toList(),
        Health.healthy());
  }

  @ParameterizedTest
  @CsvSource({
    "3.5, 3.5.35, true",
    "3.5, 3.6.16, true",
    "3.4, 3.5.35, true",
    "3.4, 3.6.16, false",
    "3.6, 3.5.35, false",
    "not_decided, 3.6.16, false"
  })
  void aMemberIsAtTheVersionThatAllHaveAgreedOnOrOneAhead(String agreed, String to, boolean may) {
    assertThat(
            VersionRule.mayRun(
                    running("3.5.35", "3.5.35"),
                    Minor.parse(agreed),
                    Version.parse(to).orElseThrow())
                .isEmpty())
        .isEqualTo(may);
  }

  @Test
  void nobodyGetsTheNextMinorVersionWhileOneIsTooOldOrSilent() {
    assertThat(
            VersionRule.mayRun(running("3.5.35", "3.5.31"), Minor.parse("3.5"), NEW).orElseThrow())
        .startsWith("etcd1 runs 3.5.31, and all must be at 3.5.32");
    assertThat(VersionRule.mayRun(running("3.5.35", ""), Minor.parse("3.5"), NEW)).isPresent();
    assertThat(VersionRule.mayRun(running("3.6.16", "3.5.32"), Minor.parse("3.5"), NEW)).isEmpty();
  }

  @Test
  void theOldProgramComesBackUntilAllHaveAgreedOnTheNewVersion() {
    EtcdState last = running("3.6.16", "3.6.16", "");

    assertThat(VersionRule.mayGoBack(last, "a2", Minor.parse("3.5"), OLD, NEW)).isEmpty();
    assertThat(VersionRule.mayGoBack(running(""), "a0", Optional.empty(), OLD, NEW)).isEmpty();
    assertThat(VersionRule.mayGoBack(last, "a2", Minor.parse("3.6"), OLD, NEW).orElseThrow())
        .contains("3.5.35 would refuse to start");
  }

  /// It and the third one are the quorum.
  @Test
  void aMemberThatServesIsNotRestartedBecauseAnotherOneIsDown() {
    assertThat(
            VersionRule.mayGoBack(
                running("3.6.16", "", "3.5.35"), "a0", Minor.parse("3.5"), OLD, NEW))
        .contains("etcd0 itself is healthy");
  }
}

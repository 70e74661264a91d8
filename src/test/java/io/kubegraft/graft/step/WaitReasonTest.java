package io.kubegraft.graft.step;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaitReasonTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          its API server is unhealthy (/readyz: it returns 403: forbidden) | its API server is not ready yet
          etcd is unknown (no endpoint responds: connection refused)       | etcd is not ready yet
          the API does not respond: it returns 403: pods is forbidden      | the API does not respond yet
          it is unreachable: the connection was lost                       | it does not respond yet
          pod default/web is not ready again                               | pod default/web is not ready again
          """)
  void aStartingServersErrorsAreShownOnlyWhenTheWaitDragsOn(String reason, String early) {
    assertThat(WaitReason.shown(reason, Duration.ofSeconds(29))).isEqualTo(early);
    assertThat(WaitReason.shown(reason, Duration.ofSeconds(30))).isEqualTo(reason);
  }
}

package io.kubegraft.plan.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.checks.Check;
import io.kubegraft.cluster.checks.CheckResult;
import io.kubegraft.cluster.checks.CheckResult.Status;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VerificationTest {
  @ParameterizedTest
  @CsvSource({
    "SCHEDULER, FAILED, false",
    "CONTROLLER_MANAGER, FAILED, false",
    "TOKEN, FAILED, false",
    "ENDPOINT, FAILED, false",
    "SCHEDULER, UNKNOWN, true",
    "WORKLOAD, FAILED, true",
    "AGGREGATED_API, FAILED, true"
  })
  void onlyAFailedCheckOfTheControlPlaneFailsTheCommand(
      Check.Kind kind, Status status, boolean passes) {
    List<CheckResult> checks = List.of(new CheckResult(Check.of(kind), status, ""));

    assertThat(new Verification(List.of(), Verdict.all(List.of()), List.of(), checks).passed())
        .isEqualTo(passes);
  }
}

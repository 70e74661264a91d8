package io.kubegraft.graft.controlplane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.graft.step.StepException;
import io.kubegraft.plan.step.ControlPlaneAction.Balancer;
import io.kubegraft.problem.Operator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BalancerCommandTest {
  @TempDir Path folder;

  private BalancerCommand command(boolean in, String line) {
    return new BalancerCommand(
        new Balancer(in, "k8s-node2", "10.0.0.2:6443", line), Duration.ofSeconds(2));
  }

  @Test
  void itIsToldWhoComesAndWhoGoes() throws IOException {
    Path said = folder.resolve("said");
    String line = "sh -c 'echo \"$@\" >>" + said + "; echo updated' sh --pool api";

    assertThat(command(true, line).act((_, _, _) -> {})).isEqualTo("updated");
    command(false, line).act((_, _, _) -> {});

    assertThat(Files.readString(said))
        .isEqualTo(
            "--pool api in k8s-node2 10.0.0.2:6443\n--pool api out k8s-node2 10.0.0.2:6443\n");
  }

  @Test
  void aFailureIsShownWithTheCommandToTry() {
    assertThatThrownBy(
            () -> command(true, "sh -c 'echo no such pool; exit 3'").act((_, _, _) -> {}))
        .isInstanceOfSatisfying(
            StepException.class,
            e ->
                assertThat(e.next().inWords(Operator.unknown()))
                    .contains("sh -c 'echo no such pool; exit 3' in k8s-node2 10.0.0.2:6443"))
        .hasMessageContaining("exit status 3\nno such pool");
  }

  @Test
  void oneThatDoesNotEndIsEnded() {
    assertThatThrownBy(() -> command(true, "sleep 60 #").act((_, _, _) -> {}))
        .hasMessageContaining("it did not finish within 2 s");
  }
}

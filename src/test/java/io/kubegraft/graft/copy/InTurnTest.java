package io.kubegraft.graft.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kubegraft.graft.step.Work;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class InTurnTest {
  @Test
  void withOneSessionAStepWaitsUntilTheOtherHasEndedOrFailed() throws InterruptedException {
    Semaphore session = new Semaphore(1);
    Thread second =
        Thread.ofPlatform().unstarted(new InTurn(Work.of(_ -> ""), () -> session)::check);
    Work first =
        Work.of(_ -> {
          second.start();
          await().until(session::hasQueuedThreads);
          throw new IllegalStateException("cut off");
        });

    assertThatThrownBy(() -> new InTurn(first, () -> session).act((_, _, _) -> {}))
        .hasMessage("cut off");

    assertThat(second.join(Duration.ofSeconds(10))).isTrue();
  }
}

package io.kubegraft.graft.copy;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class DirectFlowTest {
  @Test
  void aSenderThatNeverReportsIsNotWaitedForForever() throws InterruptedException {
    DirectFlow flow = new DirectFlow(_ -> {}, () -> {});

    assertThat(flow.begins(new CompletableFuture<>(), Duration.ZERO, Duration.ofHours(1)))
        .isFalse();
  }
}

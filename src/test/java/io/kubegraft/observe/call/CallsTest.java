package io.kubegraft.observe.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class CallsTest {
  @Test
  void aCallThatGetsOnHasMoreTime() {
    CompletableFuture<String> call = new CompletableFuture<>();
    AtomicInteger asked = new AtomicInteger();

    assertThat(
            Calls.get(
                call,
                "the API server",
                () -> {
                  if (asked.incrementAndGet() == 1) {
                    return System.nanoTime();
                  }
                  call.complete("all pages");
                  return System.nanoTime() + Duration.ofHours(1).toNanos();
                }))
        .isEqualTo("all pages");
  }

  @Test
  void aCallThatDoesNotGetOnIsGivenUp() {
    assertThatThrownBy(
            () -> Calls.get(new CompletableFuture<>(), "the API server", System.nanoTime()))
        .isInstanceOf(ObserveException.class)
        .hasMessageContaining("the API server did not respond in time");
  }
}

package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OnlookerTest {
  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 5})
  void theLastStateIsSeenBetweenWhicheverTwoQuestionsThePageEnds(int questionsBefore) {
    AtomicInteger asked = new AtomicInteger();

    assertThat(
            Onlooker.states(
                expression -> {
                  boolean ended = asked.incrementAndGet() > questionsBefore;
                  if (expression.contains("'live'")) {
                    return ended ? "note" : "good";
                  }
                  return ended ? "machine serving" : "machine working";
                },
                "k8s-node6"))
        .containsExactly("machine working", "machine serving");
  }
}

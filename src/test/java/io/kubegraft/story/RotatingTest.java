package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RotatingTest {
  private static final int DAYS = 14;

  static Stream<Rotating.Group> groups() {
    return Stream.concat(
        Rotating.CLASSES.stream(),
        Stream.of(
            new Rotating.Group(2, List.of("one", "two", "three", "four", "five")),
            new Rotating.Group(2, List.of("one", "two"))));
  }

  @ParameterizedTest
  @MethodSource("groups")
  void eachTurnTellsAsManyAsItMayAndEveryStoryIsToldWithinTwoWeeks(Rotating.Group group) {
    for (long first = 20_000; first < 20_010; first++) {
      Set<String> told = new TreeSet<>();
      for (long turn = first; turn < first + DAYS; turn++) {
        long day = turn;
        List<String> now =
            group.stories().stream().filter(story -> group.isItsTurn(story, day)).toList();
        assertThat(now).hasSize(group.atOnce());
        told.addAll(now);
      }
      assertThat(told).containsExactlyInAnyOrderElementsOf(group.stories());
    }
  }

  @ParameterizedTest
  @MethodSource("io.kubegraft.story.Rotating#classes")
  void whoeverHasATurnIsAskedForIt(String story) throws ClassNotFoundException {
    assertThat(Class.forName("io.kubegraft.story." + story).getAnnotation(ExtendWith.class).value())
        .contains(Rotating.class);
  }
}

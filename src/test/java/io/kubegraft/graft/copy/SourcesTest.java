package io.kubegraft.graft.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kubegraft.graft.ShellHost;
import io.kubegraft.remote.Host;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(20)
class SourcesTest {
  private final Sources sources = new Sources(CopyLimit.HALF);
  private final Host donor = new ShellHost("donor");

  @ParameterizedTest
  @ValueSource(strings = {"programs", "images"})
  void aDonorServesOneAtATime(String goods) throws InterruptedException {
    Sources.Place first = sources.borrow("programs", donor, false);
    Thread second = waiting(goods);
    await().until(() -> second.getState() == Thread.State.TIMED_WAITING);

    first.close();

    second.join();
  }

  /// Who reads at 100 kB/s, or not at all, takes an hour for a node's programs.
  @Test
  void aCopyThatHardlyTakesAnythingHoldsNobodyUpAndGivesOnePlaceOnly() throws InterruptedException {
    Sources.Place slow = sources.borrow("programs", donor, false);
    slow.passed(200_000);
    Sources.Place next = sources.borrow("programs", donor, false);
    next.passed(1_000_000_000);
    slow.close();
    Thread third = waiting("programs");
    await().until(() -> third.getState() == Thread.State.TIMED_WAITING);

    next.close();

    third.join();
  }

  @Test
  void whoeverHasItServesTwoAndTheDonorOnlyWhenTheyAreBusy() throws InterruptedException {
    sources.borrow("programs", donor, false).close();
    sources.add("programs", new ShellHost("n1"));
    sources.add("programs", new ShellHost("n2"));

    assertThat(names(5)).containsExactly("n1", "n2", "n1", "n2", "donor");
  }

  @Test
  void aHostJoinsOnlyAfterItsCopiesOfProgramsAndThenServesOnlyImages() throws InterruptedException {
    Host joining = new ShellHost("n1");
    for (String goods : List.of("programs of donor", "images")) {
      sources.borrow(goods, donor, false).close();
      sources.add(goods, joining);
    }
    Sources.Place copy = sources.borrow("programs of donor", donor, false);
    copy.passed(1_000_000_000_000L);
    Thread join =
        Thread.ofPlatform()
            .start(() -> {
              try {
                sources.withdraw("programs", joining);
              } catch (InterruptedException e) {
                throw new IllegalStateException(e);
              }
            });
    await().until(() -> join.getState() == Thread.State.TIMED_WAITING);

    assertThat(sources.borrow("programs of donor", donor, false).host()).isEqualTo(donor);
    assertThat(sources.borrow("images", donor, false).host()).isEqualTo(joining);
    copy.close();
    join.join();
  }

  @Test
  void whatIsNotTheSameIsAnotherMatter() throws InterruptedException {
    sources.borrow("programs", donor, false).close();
    sources.add("programs", new ShellHost("n1"));

    assertThat(sources.borrow("images", donor, false).host()).isEqualTo(donor);
  }

  @Test
  void aNewcomerThatFailsTwiceInARowIsNotAskedAgainAndTheDonorAlways() throws InterruptedException {
    sources.borrow("programs", donor, false).close();
    sources.add("programs", new ShellHost("n1"));
    for (boolean well : List.of(false, true, false, false)) {
      try (Sources.Place source = sources.borrow("programs", donor, false)) {
        assertThat(source.host().name()).isEqualTo("n1");
        source.served(well);
      }
    }
    for (int i = 0; i < 3; i++) {
      try (Sources.Place source = sources.borrow("programs", donor, false)) {
        assertThat(source.host()).isEqualTo(donor);
        source.served(false);
      }
    }
  }

  /// Each round there are three times as many: two hundred are done in six.
  @Test
  void theNumberOfSourcesGrowsWithEveryRound() throws InterruptedException {
    int done = 0;
    int rounds = 0;
    while (done < 200) {
      List<Sources.Place> serving = new ArrayList<>();
      int places = rounds == 0 ? 1 : 1 + 2 * done;
      for (int i = 0; i < places; i++) {
        serving.add(sources.borrow("programs", donor, false));
      }
      for (Sources.Place source : serving) {
        source.close();
        sources.add("programs", new ShellHost("n" + done++));
      }
      rounds++;
    }

    assertThat(rounds).isEqualTo(6);
  }

  private List<String> names(int count) throws InterruptedException {
    List<String> names = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      names.add(sources.borrow("programs", donor, false).host().name());
    }
    return names;
  }

  private Thread waiting(String goods) {
    return Thread.ofPlatform()
        .start(() -> {
          try {
            sources.borrow(goods, donor, false).close();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
  }
}

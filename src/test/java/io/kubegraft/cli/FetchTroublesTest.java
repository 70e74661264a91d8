package io.kubegraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.operation.fetch.FetchTroubles;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import io.kubegraft.release.Trouble;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FetchTroublesTest {
  private final FetchTroubles troubles =
      new FetchTroubles(Next.kubegraft("fetch 1.37 --into x"), Optional.empty());

  @Test
  void aSiteThatIsGoneIsToldOnceAndAFileThatItLacksEachTime() {
    List<Problem> told =
        troubles.problems(List.of(gone("a"), lacks("b"), gone("c"), lacks("d"), gone("e")));

    assertThat(told)
        .singleElement()
        .extracting(Problem::what)
        .isEqualTo(
            """
            http://127.0.0.1/a: connection refused
            http://127.0.0.1/b: HTTP status 404 (not found)
            http://127.0.0.1/d: HTTP status 404 (not found)
            2 other files could not be downloaded either\
            """);
  }

  @Test
  void whatIsWrongHereAndWhatIsWrongThereAreToldApart() {
    Trouble disk = new Trouble.Unwritten(Path.of("x/a"), new IOException("No space left"));

    assertThat(troubles.problems(List.of(disk, lacks("b"), disk)))
        .extracting(Problem::code)
        .containsExactly(Code.RELEASE_FOLDER, Code.RELEASE_SITE);
  }

  @Test
  void everyTroubleHasANextStep() {
    URI address = URI.create("http://127.0.0.1/a");
    assertThat(
            Stream.of(
                gone("a"),
                lacks("a"),
                new Trouble.Status(address, 401),
                new Trouble.Status(address, 407),
                new Trouble.Astray(address, ""),
                new Trouble.Nonsense(address, ""),
                new Trouble.NoSuchVersion("1.99", address),
                new Trouble.Busy(Path.of("x")),
                new Trouble.NoRoom(Path.of("x"), 2, 1),
                new Trouble.BadProxy("HTTP_PROXY"),
                new Trouble.NoAuthorities("x")))
        .allSatisfy(trouble -> assertThat(troubles.problem(trouble).next().isNone()).isFalse());
  }

  private static Trouble gone(String file) {
    return new Trouble.NoAnswer(
        URI.create("http://127.0.0.1/" + file), Optional.empty(), new ConnectException());
  }

  private static Trouble lacks(String file) {
    return new Trouble.Status(URI.create("http://127.0.0.1/" + file), 404);
  }
}

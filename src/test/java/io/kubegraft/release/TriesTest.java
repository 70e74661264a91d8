package io.kubegraft.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class TriesTest {
  private static final URI ADDRESS = URI.create("http://127.0.0.1/x");

  private final Tries tries = new Tries(new Patience(Duration.ofSeconds(1), Duration.ZERO, 3));
  private final AtomicInteger made = new AtomicInteger();

  static Stream<IOException> nobodyThere() {
    return Stream.of(
        new ConnectException(), new HttpConnectTimeoutException(""), new SSLHandshakeException(""));
  }

  @ParameterizedTest
  @MethodSource("nobodyThere")
  void aSiteThatHasNeverAnsweredIsAskedOnceAndOneThatHasMoreOften(IOException why) {
    Trouble nobody = new Trouble.NoAnswer(ADDRESS, Optional.empty(), why);

    assertThat(attempts(nobody, () -> 0)).isEqualTo(1);

    assertThat(tries.until(() -> "an answer", () -> 0, _ -> {})).isEqualTo("an answer");
    assertThat(attempts(nobody, () -> 0)).isEqualTo(3);
    assertThat(attempts(nobody, () -> 0)).as("given up").isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {408, 429, 500, 503})
  void aSiteThatIsBusyIsAskedAgain(int status) {
    assertThat(attempts(new Trouble.Status(ADDRESS, status), () -> 0)).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(ints = {401, 403, 404})
  void aSiteThatRefusesIsNotAskedAgain(int status) {
    assertThat(attempts(new Trouble.Status(ADDRESS, status), () -> 0)).isEqualTo(1);
  }

  @Test
  void onlyTriesInARowThatGotNoFurtherAreCounted() {
    // The first four each bring something more.
    assertThat(attempts(new Trouble.Status(ADDRESS, 503), () -> Math.min(made.get(), 4)))
        .isEqualTo(6);
  }

  private int attempts(Trouble trouble, LongSupplier reached) {
    made.set(0);
    TroubleException last =
        catchThrowableOfType(
            TroubleException.class,
            () ->
                tries.until(
                    () -> {
                      made.incrementAndGet();
                      throw new TroubleException(trouble);
                    },
                    reached,
                    _ -> {}));
    assertThat(last.trouble()).isEqualTo(trouble);
    return made.get();
  }
}

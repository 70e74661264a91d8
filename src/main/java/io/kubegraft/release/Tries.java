package io.kubegraft.release;

import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpTimeoutException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLHandshakeException;

/// Does something again that may come right by itself.
final class Tries {
  private final Patience patience;

  /// Whether the site was there when it was last asked.
  private volatile boolean answers;

  Tries(Patience patience) {
    this.patience = patience;
  }

  /// @param reached how far the attempts have come together; one that got further is no failure
  /// @param told before each further try
  /// @throws TroubleException of the last one
  <T> T until(Supplier<T> attempt, LongSupplier reached, Consumer<Trouble> told) {
    long furthest = reached.getAsLong();
    int failures = 0;
    while (true) {
      try {
        T done = attempt.get();
        answers = true;
        return done;
      } catch (TroubleException e) {
        answers |= !(e.trouble() instanceof Trouble.NoAnswer);
        long now = reached.getAsLong();
        failures = now > furthest ? 1 : failures + 1;
        furthest = Math.max(furthest, now);
        if (failures >= patience.tries() || !mayPass(e.trouble())) {
          answers &= !(e.trouble() instanceof Trouble.NoAnswer);
          throw e;
        }
        told.accept(e.trouble());
        pause(failures, e);
      }
    }
  }

  private void pause(int failures, TroubleException why) {
    try {
      patience.pause(failures);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw why;
    }
  }

  private boolean mayPass(Trouble trouble) {
    return switch (trouble) {
      // A site that has never answered is a wrong address more often than a bad moment, and one
      // that was given up for another file is not waited for again.
      case Trouble.NoAnswer(URI _, Optional<String> _, var why) ->
          answers
              || !(why instanceof ConnectException
                  || why instanceof HttpTimeoutException
                  || why instanceof SSLHandshakeException);
      case Trouble.Status(URI _, int status) -> status >= 500 || status == 408 || status == 429;
      case Trouble.Astray _,
          Trouble.Nonsense _,
          Trouble.NoSuchVersion _,
          Trouble.Differs _,
          Trouble.Unwritten _,
          Trouble.Busy _,
          Trouble.NoRoom _,
          Trouble.BadProxy _,
          Trouble.NoAuthorities _ ->
          false;
    };
  }
}

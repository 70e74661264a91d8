package io.kubegraft.view.run;

import io.kubegraft.run.Event;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Shows a run while it goes on. Events may come from any thread, each step's in order. When the
/// event of the run's end has been taken everything is shown, and others may print again.
public interface Progress extends Consumer<Event>, AutoCloseable {
  /// Says something to whoever watches that is no event: on standard error, unless the view has the
  /// terminal.
  default void say(String text) {
    // A terminal has written ^C where the cursor is.
    System.err.println("\n" + text);
  }

  /// Leaves the terminal to a question, below all that came before. No step may be at work.
  default <T> T aside(Supplier<T> asking) {
    return asking.get();
  }

  /// Everything that came before is shown when this returns, and the terminal is as it was. Twice
  /// is once.
  @Override
  void close();
}

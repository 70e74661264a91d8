package io.kubegraft.session;

import io.kubegraft.run.Runner;
import io.kubegraft.view.text.TerminalSignal;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;

/// Ctrl-C (and SIGTERM, and a terminal that goes away) during a run: no further step is started,
/// those in hand come to their end, the journal is written, and only then does the program end,
/// with 130 (143 for SIGTERM, 129 for a terminal that went away). A second Ctrl-C breaks off those
/// in hand as well.
public final class Interruption implements AutoCloseable {
  private final CountDownLatch ended = new CountDownLatch(1);
  private final Thread hook;
  private final Optional<TerminalSignal> keys;

  private Runnable reaction = () -> {};
  private Runnable second = () -> {};
  private Consumer<String> voice = text -> System.err.println("\n" + text);
  private int happened;

  public Interruption() {
    this.keys = TerminalSignal.each("INT", this::pressed);
    this.hook =
        new Thread(
            () -> {
              asked();
              try {
                ended.await();
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            },
            "kubegraft-interruption");
    Runtime.getRuntime().addShutdownHook(hook);
  }

  /// SIGTERM and SIGHUP are like the first Ctrl-C, and after one they say nothing new: whoever
  /// closes the terminal, or ends a job, does not mean the steps in hand.
  private void asked() {
    synchronized (this) {
      if (happened > 0) {
        return;
      }
    }
    happen();
    say("Interrupted: kubegraft finishes the current steps and starts no other.");
  }

  private void pressed() {
    boolean again;
    synchronized (this) {
      again = happened > 0;
    }
    say(
        again
            ? "Interrupted again: the current steps are stopped now. kubegraft apply resumes from there."
            : "Interrupted: kubegraft finishes the current steps and starts no other. Press Ctrl-C"
                + " again to stop them now.");
    happen();
  }

  private void say(String text) {
    Consumer<String> told;
    synchronized (this) {
      told = voice;
    }
    told.accept(text);
  }

  private synchronized void happen() {
    happened++;
    (happened == 1 ? reaction : second).run();
  }

  /// From now on an interruption stops this run; one that came before stops it at once.
  ///
  /// @param words said there from now on
  synchronized void stops(Runner runner, Consumer<String> words) {
    voice = words;
    reaction = runner::stop;
    second = runner::breakOff;
    if (happened > 0) {
      runner.stop();
    }
    if (happened > 1) {
      runner.breakOff();
    }
  }

  /// From now on an interruption is passed on to a thread.
  public synchronized void stops(Thread thread) {
    voice = _ -> System.err.println("\nInterrupted.");
    reaction = thread::interrupt;
    if (happened > 0) {
      thread.interrupt();
    }
  }

  @Override
  public void close() {
    ended.countDown();
    keys.ifPresent(TerminalSignal::close);
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      // The hook is running: that is how we got here.
      return;
    }
  }
}

package io.kubegraft.graft.copy;

import io.kubegraft.graft.copy.DirectCopy.NoWay;
import io.kubegraft.time.Clock;
import io.kubegraft.time.Deadline;
import io.kubegraft.time.TimeLimits;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.function.LongConsumer;

/// What both ends of a direct copy report while it goes on: `port N`, `at N`, `sent N`, `got N`.
final class DirectFlow implements Standstill.Flow {
  /// A client that gets no further than its greeting has written less.
  private static final long GREETING = 10_000;

  private static final long PAUSE_MILLIS = 100;
  private static final int UNKNOWN = -1;

  private final LongConsumer passed;
  private final Runnable arrived;
  private int port = UNKNOWN;
  private long at;
  private long sent = -1;
  private long got = -1;
  private long firstReport;

  /// @param passed told how many bytes went over so far
  DirectFlow(LongConsumer passed, Runnable arrived) {
    this.arrived = arrived;
    this.passed = passed;
  }

  /// Where one end's reports go.
  OutputStream sink() {
    return new OutputStream() {
      private final StringBuilder line = new StringBuilder();

      @Override
      public void write(int b) {
        if (b == '\n') {
          take(line.toString());
          line.setLength(0);
        } else {
          line.append((char) b);
        }
      }

      @Override
      public void write(byte[] bytes, int offset, int length) {
        new String(bytes, offset, length, StandardCharsets.ISO_8859_1).chars().forEach(this::write);
      }
    };
  }

  private void take(String report) {
    String[] words = report.split(" ", 2);
    if (words.length < 2 || !words[1].matches("\\d{1,18}")) {
      return;
    }
    long number = Long.parseLong(words[1]);
    synchronized (this) {
      switch (words[0]) {
        case "port" -> port = (int) number;
        case "at" -> {
          at = number;
          firstReport = firstReport == 0 ? Clock.SYSTEM.nanos() : firstReport;
        }
        case "sent" -> sent = number;
        case "got" -> got = number;
        default -> {}
      }
      notifyAll();
    }
    if (words[0].equals("at") || words[0].equals("sent")) {
      passed.accept(number);
    } else if (words[0].equals("got")) {
      arrived.run();
    }
  }

  /// The port on which the receiver listens, once it does.
  synchronized int port(Future<?> receiver, Duration limit) throws InterruptedException, NoWay {
    Deadline end = Deadline.in(limit);
    while (port == UNKNOWN && !receiver.isDone() && !end.passed()) {
      wait(PAUSE_MILLIS);
    }
    if (port <= 0) {
      throw new DirectCopy.NoPort();
    }
    return port;
  }

  /// Whether more goes out than a greeting, within this time from the sender's first word on.
  ///
  /// @param toStart how long the sender may take for its first report
  synchronized boolean begins(Future<?> sender, Duration toStart, Duration limit)
      throws InterruptedException {
    Deadline start = Deadline.in(toStart);
    while (at < GREETING && sent < 0 && !sender.isDone()) {
      if (firstReport == 0 && start.passed()) {
        return false;
      }
      if (firstReport != 0
          && Clock.SYSTEM.nanos() - firstReport > TimeLimits.stretched(limit).toNanos()) {
        return false;
      }
      wait(PAUSE_MILLIS);
    }
    return true;
  }

  @Override
  public synchronized long total() {
    return at;
  }

  @Override
  public synchronized boolean sentWhole() {
    return sent >= 0;
  }

  /// Zeros follow what was sent, and some of them may get lost.
  synchronized boolean isWhole() {
    return sent >= 0 && got >= sent;
  }
}

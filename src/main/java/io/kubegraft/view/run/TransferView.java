package io.kubegraft.view.run;

import io.kubegraft.plan.step.Sizes;
import io.kubegraft.problem.Operator;
import io.kubegraft.view.text.Columns;
import io.kubegraft.view.text.Look;
import io.kubegraft.view.text.Terminal;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Files on their way to this machine. On a terminal each has a line that changes; in a pipe there
/// is a line when one has come, and every five seconds of one that takes longer.
public final class TransferView implements AutoCloseable {
  private static final Duration BETWEEN_FRAMES = Duration.ofMillis(400);
  private static final Duration BETWEEN_SAMPLES = Duration.ofMillis(100);
  private static final Duration BETWEEN_LINES = Duration.ofSeconds(5);
  private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss");

  private final PrintStream out;
  private final boolean live;
  private final Supplier<Terminal.Size> size;
  private final Look look;
  private final InstantSource clock;
  private final LivePainter painter;
  private final Thread whenInterrupted;
  private final Map<String, Transfer> open = new LinkedHashMap<>();
  private Instant painted = Instant.EPOCH;

  private static final class Transfer {
    private final Rate rate = new Rate();
    private Instant told;
    private Instant measured = Instant.EPOCH;
    private long here;
    private long size;

    private Transfer(Instant told) {
      this.told = told;
    }
  }

  /// @param live whether lines may change
  /// @param farewell said when the program is interrupted
  TransferView(
      PrintStream out,
      boolean live,
      Supplier<Terminal.Size> size,
      Look look,
      InstantSource clock,
      String farewell) {
    this.out = out;
    this.live = live;
    this.size = size;
    this.look = look;
    this.clock = clock;
    this.painter = new LivePainter(out);
    this.whenInterrupted =
        new Thread(
            () -> {
              painter.restore();
              out.println("\n" + farewell);
            },
            "transfers-restore");
    Runtime.getRuntime().addShutdownHook(whenInterrupted);
  }

  /// On standard error: what the command is for goes to standard output.
  public static TransferView onStandardError(Map<String, String> environment, String farewell) {
    boolean live =
        Views.kind(Views.Format.TEXT, Terminal.isTerminal(Terminal.Stream.ERR), environment)
            == Views.Kind.LIVE;
    return new TransferView(
        System.err,
        live,
        Terminal.sizes(environment),
        Views.look(Terminal.Stream.ERR, environment, Operator.unknown()),
        InstantSource.system(),
        farewell);
  }

  /// @param whole size of the file; 0 if it is not known
  public synchronized void arrived(String file, long here, long whole) {
    Instant now = clock.instant();
    Transfer transfer = open.computeIfAbsent(file, _ -> new Transfer(now));
    if (Duration.between(transfer.measured, now).compareTo(BETWEEN_SAMPLES) < 0) {
      return;
    }
    transfer.measured = now;
    transfer.rate.add(now, here);
    transfer.here = here;
    transfer.size = whole;
    if (live) {
      if (Duration.between(painted, now).compareTo(BETWEEN_FRAMES) >= 0) {
        paint(List.of(), now);
      }
    } else if (Duration.between(transfer.told, now).compareTo(BETWEEN_LINES) >= 0) {
      transfer.told = now;
      print(file, how(transfer, now), now);
    }
  }

  /// Says something of a file that stays.
  ///
  /// @param over whether nothing more comes of it
  public synchronized void say(String file, String what, boolean over) {
    Instant now = clock.instant();
    if (over) {
      open.remove(file);
    }
    if (live) {
      paint(List.of(look.finish(Columns.fit(file + "  " + what, columns()))), now);
    } else {
      print(file, what, now);
    }
  }

  private int columns() {
    return size.get().columns() - 1;
  }

  private void paint(List<String> permanent, Instant now) {
    List<String> block = new ArrayList<>();
    open.forEach((file, transfer) ->
        block.add(
            "  " + look.finish(Columns.fit(file + "  " + how(transfer, now), columns() - 2))));
    painter.paint(permanent, block, columns() + 1);
    painted = now;
  }

  private static String how(Transfer transfer, Instant now) {
    String here = Sizes.inWords(transfer.here);
    var rate = transfer.rate.perSecond(now);
    return (transfer.size > 0
            ? Math.min(100, transfer.here * 100 / transfer.size)
                + " %  "
                + here
                + " of "
                + Sizes.inWords(transfer.size)
            : here)
        + (rate.isPresent() ? "  " + Sizes.inWords(rate.getAsLong()) + "/s" : "");
  }

  private void print(String file, String what, Instant now) {
    out.print(
        look.finish(
                CLOCK.format(now.atZone(ZoneId.systemDefault()))
                    + " "
                    + Columns.clean(file + "  " + what))
            + "\n");
    out.flush();
  }

  /// The terminal is as it was.
  @Override
  public synchronized void close() {
    open.clear();
    if (live) {
      paint(List.of(), clock.instant());
    }
    painter.restore();
    try {
      Runtime.getRuntime().removeShutdownHook(whenInterrupted);
    } catch (IllegalStateException e) {
      // The program is ending already, and says so.
      return;
    }
  }
}

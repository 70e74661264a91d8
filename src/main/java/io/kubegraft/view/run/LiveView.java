package io.kubegraft.view.run;

import io.kubegraft.run.Event;
import io.kubegraft.view.text.Look;
import io.kubegraft.view.text.Terminal;
import java.io.PrintStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// A run on a terminal: a line for each host that is at work, a footer, and above them what is
/// over. Nothing spins; what is shown changes when something has changed.
///
/// Events are queued by whoever has them and drawn by one thread of this view, which alone writes
/// to the terminal while the view is open, questions aside. When the run is over the block is gone
/// and what is left is a line for each host. Closed early, the block stays as it was last. The
/// cursor comes back in any case, also when the program is interrupted.
public final class LiveView implements Progress {
  private static final Duration BETWEEN_FRAMES = Duration.ofMillis(400);

  private final BlockingQueue<News> queue = new LinkedBlockingQueue<>();
  private final CountDownLatch ended = new CountDownLatch(1);
  private final LiveModel model = new LiveModel();
  private final LivePainter painter;
  private final Supplier<Terminal.Size> size;
  private final Look look;
  private final Gauges gauges;
  private final InstantSource clock;
  private final Thread writer;
  private final Thread whenInterrupted;

  /// What the drawing thread is told.
  private sealed interface News {
    record Happened(Event event) implements News {}

    record Said(String text) implements News {}
  }

  /// @param size asked before every frame, so that a resized terminal is noticed
  /// @param gauges asked for every frame
  public LiveView(
      PrintStream out,
      Supplier<Terminal.Size> size,
      Look look,
      Gauges gauges,
      InstantSource clock) {
    this.painter = new LivePainter(out);
    this.size = size;
    this.look = look;
    this.gauges = gauges;
    this.clock = clock;
    this.whenInterrupted = new Thread(painter::restore, "view-restore");
    this.writer = Thread.ofPlatform().daemon().name("view").unstarted(this::draw);
    Runtime.getRuntime().addShutdownHook(whenInterrupted);
    writer.start();
  }

  @Override
  public void accept(Event event) {
    queue.add(new News.Happened(event));
    if (event instanceof Event.RunFinished) {
      end();
    }
  }

  /// Stays in sight until the run is over.
  @Override
  public void say(String text) {
    if (writer.isAlive()) {
      queue.add(new News.Said(text));
    } else {
      Progress.super.say(text);
    }
  }

  @Override
  public synchronized <T> T aside(Supplier<T> asking) {
    paint(false);
    painter.lend();
    return asking.get();
  }

  /// Copies report often; frames come at a pace that eyes can follow, however much happens. Only
  /// the end is not waited for.
  private void draw() {
    try {
      boolean over;
      do {
        over = ended.await(BETWEEN_FRAMES.toMillis(), TimeUnit.MILLISECONDS);
        paint(true);
      } while (!over);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      painter.restore();
    }
  }

  private synchronized void paint(boolean withBlock) {
    List<News> batch = new ArrayList<>();
    queue.drainTo(batch);
    Terminal.Size now = size.get();
    Look current = new Look(now.columns(), look.colour(), look.unicode(), look.operator());
    LiveFrame frame = new LiveFrame(current, now.rows(), gauges);
    List<String> permanent = new ArrayList<>();
    for (News news : batch) {
      switch (news) {
        case News.Happened(Event event) -> {
          model.apply(event);
          permanent.addAll(frame.permanent(model, event));
        }
        case News.Said(String text) -> model.say(text);
      }
    }
    painter.paint(
        permanent, withBlock ? frame.frame(model, clock.instant()) : List.of(), now.columns());
  }

  @Override
  public void close() {
    end();
  }

  private void end() {
    ended.countDown();
    try {
      writer.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    painter.restore();
    try {
      Runtime.getRuntime().removeShutdownHook(whenInterrupted);
    } catch (IllegalStateException e) {
      // The program is ending already and the hook has run or is about to: nothing to take back.
    }
  }
}

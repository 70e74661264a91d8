package io.kubegraft.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kubegraft.observe.Reply;
import io.kubegraft.session.Logs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class WatchedTest {
  private record Asked(long began, long ended) {}

  @Test
  void whoAnswersSlowlyIsLeftAloneForAsLongAsThatTook() throws Exception {
    List<Asked> reads = new CopyOnWriteArrayList<>();
    AtomicBoolean ended = new AtomicBoolean();
    Watched watched = new Watched("a slow server", Duration.ofMillis(10));

    List<Thread> threads =
        watched.begin(
            _ -> {
              long began = System.nanoTime();
              pause(Duration.ofMillis(150));
              reads.add(new Asked(began, System.nanoTime()));
              return new Reply.Answered("");
            },
            _ -> new Reply.Answered(""),
            Duration.ofSeconds(2),
            ended::get);
    await().until(() -> reads.size() > 3);
    ended.set(true);
    for (Thread thread : threads) {
      thread.interrupt();
      thread.join();
    }

    for (int i = 1; i < reads.size(); i++) {
      Asked before = reads.get(i - 1);
      assertThat(reads.get(i).began() - before.ended())
          .isGreaterThanOrEqualTo(before.ended() - before.began());
    }
  }

  @Test
  void logSaysOnceWhyEachSilenceBegan(@TempDir Path folder) throws Exception {
    Iterator<Reply> replies =
        List.<Reply>of(
                new Reply.Failed("no answer in 2 s"),
                new Reply.Failed("still none"),
                new Reply.Answered(""),
                new Reply.Unknown("the tunnel is closed"),
                new Reply.Answered(""))
            .iterator();
    Path log = folder.resolve("log.txt");

    try (Logs.Kept _ = Logs.keepIn(log)) {
      AtomicBoolean ended = new AtomicBoolean();
      Function<Duration, Reply> write =
          _ -> {
            Reply reply = replies.next();
            ended.set(!replies.hasNext());
            return reply;
          };
      for (Thread thread :
          new Watched("a flaky server", Duration.ofMillis(1))
              .begin(_ -> new Reply.Answered(""), write, Duration.ofSeconds(2), ended::get)) {
        thread.join();
      }
    }

    assertThat(Files.readAllLines(log))
        .filteredOn(line -> line.contains("a flaky server"))
        .map(line -> line.substring(line.indexOf("a flaky server")))
        .containsExactly(
            "a flaky server: a write failed: no answer in 2 s",
            "a flaky server: a write was not sent: the tunnel is closed");
  }

  private static void pause(Duration time) {
    try {
      Thread.sleep(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}

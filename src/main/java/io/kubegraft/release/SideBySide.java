package io.kubegraft.release;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/// A few things at once: more connections to one site make nothing faster.
final class SideBySide {
  private static final int AT_ONCE = 3;

  private SideBySide() {}

  /// What came of each, in the same order.
  static <A, B> Map<A, B> each(List<A> all, Function<A, B> task) {
    try (ExecutorService workers =
        Executors.newFixedThreadPool(AT_ONCE, Thread.ofVirtual().factory())) {
      Map<A, Future<B>> begun = new LinkedHashMap<>();
      all.forEach(one -> begun.put(one, workers.submit(() -> task.apply(one))));
      Map<A, B> done = new LinkedHashMap<>();
      try {
        for (Map.Entry<A, Future<B>> each : begun.entrySet()) {
          done.put(each.getKey(), each.getValue().get());
        }
      } catch (InterruptedException e) {
        workers.shutdownNow();
        Thread.currentThread().interrupt();
        throw new IllegalStateException("interrupted", e);
      } catch (ExecutionException e) {
        workers.shutdownNow();
        throw new IllegalStateException(e.getCause());
      }
      return done;
    }
  }
}

package io.kubegraft.graft.trial;

import io.kubegraft.graft.trial.Probes.Party;
import io.kubegraft.observe.call.Calls;
import io.kubegraft.plan.trial.TrialGroups;
import io.kubegraft.plan.trial.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/// The trials of nodes in service, group by group.
public final class ManyTrials {
  /// Groups at once: 120 pods start together.
  private static final int AT_ONCE = 20;

  private ManyTrials() {}

  /// @param done told how many nodes are done
  public static Verdict of(
      Probes probes, List<Party> nodes, Optional<Party> sibling, IntConsumer done) {
    AtomicInteger count = new AtomicInteger();
    try (var threads = Executors.newFixedThreadPool(AT_ONCE, Thread.ofVirtual().factory())) {
      try {
        return Verdict.all(
            TrialGroups.of(nodes).stream()
                .<Callable<Verdict>>map(group ->
                    () -> {
                      // Nodes in service have their routes: there is nothing to wait for.
                      Verdict verdict =
                          Trial.of(probes, group, sibling, Duration.ZERO, (_, _, _) -> {});
                      done.accept(count.addAndGet(group.size()));
                      return verdict;
                    })
                .map(threads::submit)
                .toList()
                .stream()
                .map(Calls::get)
                .toList());
      } finally {
        threads.shutdownNow();
      }
    }
  }
}

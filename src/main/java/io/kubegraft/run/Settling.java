package io.kubegraft.run;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.observe.OutageException;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.time.Deadline;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Patience with a cluster in which an upgrade was cut off. What that run has restarted may go away
/// only after it: also the API server through which we look, or the only one.
public final class Settling {
  private static final Duration LIMIT = Duration.ofSeconds(90);
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final Consumer<String> note;
  private final Duration limit;
  private final Duration pause;
  private boolean waited;

  /// @param note told once, if the cluster is waited for
  public Settling(Consumer<String> note) {
    this(note, LIMIT, PAUSE);
  }

  Settling(Consumer<String> note, Duration limit, Duration pause) {
    this.note = note;
    this.limit = limit;
    this.pause = pause;
  }

  public boolean hasWaited() {
    return waited;
  }

  /// Looks until it gets an answer.
  public <T> T look(Supplier<T> look) {
    return look(look, _ -> true);
  }

  /// Looks until what it sees is settled. When time is up, the last look counts, also a failed one.
  public <T> T look(Supplier<T> look, Predicate<T> settled) {
    Deadline end = Deadline.in(limit);
    while (true) {
      try {
        T seen = look.get();
        if (end.passed() || settled.test(seen)) {
          return seen;
        }
      } catch (OutageException | ObserveException | KubernetesClientException e) {
        if (!mayBeARestart(e) || end.passed()) {
          throw e;
        }
      }
      if (!waited) {
        waited = true;
        note.accept(
            "waiting up to %d s for servers that may be restarting"
                .formatted(end.total().toSeconds()));
      }
      Waiting.pause(pause, "interrupted while the cluster was read", Next.apply());
    }
  }

  private static boolean mayBeARestart(Throwable failure) {
    return switch (failure) {
      // A host that is off, or lets nobody in, is not the doing of an upgrade.
      case OutageException e ->
          e.outage().hosts().values().stream().allMatch(host -> host.login().isHealthy());
      case ObserveException e ->
          e.code() == Code.CLUSTER_UNREADABLE
              && e.getCause() instanceof KubernetesClientException cause
              && mayBeARestart(cause);
      case KubernetesClientException e -> !Waiting.isAnAnswer(e);
      default -> false;
    };
  }
}

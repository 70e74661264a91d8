package io.kubegraft.session;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.diagram.Diagram;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.InventoryException;
import io.kubegraft.problem.Problem;
import io.kubegraft.report.Overview;
import io.kubegraft.view.ErrorText;
import io.kubegraft.view.cluster.StatusText;
import io.kubegraft.view.text.Look;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The cluster for people who go on looking: read afresh when somebody looks and the last reading
/// is old, over one connection, which is made again when it was lost.
public final class ClusterWindow implements AutoCloseable {
  private static final Duration FRESH = Duration.ofSeconds(10);

  private final Supplier<Inventory> inventory;
  private final HostLogins ssh;
  private final InventoryCommand operated;
  private final Function<Exception, Problem> telling;
  private @Nullable Session session;
  private Optional<Overview.Seen> last = Optional.empty();

  /// When the last look ended: what was seen has the cluster's own time.
  private long looked;

  /// @param telling what is said of what went wrong
  public ClusterWindow(
      Supplier<Inventory> inventory,
      HostLogins ssh,
      InventoryCommand operated,
      Function<Exception, Problem> telling) {
    this.inventory = inventory;
    this.ssh = ssh;
    this.operated = operated;
    this.telling = telling;
  }

  /// What was seen, not long ago.
  public synchronized Optional<Overview.Seen> seen() {
    if (last.isEmpty() || System.nanoTime() - looked > FRESH.toNanos()) {
      look();
    }
    return last;
  }

  /// Looks now. What is in the way is something to be seen, too; but nothing is shown of an
  /// inventory that was wrong from the start.
  public synchronized void look() {
    try {
      Session open = session;
      if (open == null) {
        open = Session.look(inventory.get(), ssh);
        session = open;
      }
      last = Optional.of(read(open));
    } catch (RuntimeException e) {
      close();
      if (last.isEmpty() && (e instanceof InventoryException || e instanceof InputException)) {
        throw e;
      }
      last =
          Optional.of(
              new Overview.Seen(
                  e instanceof DownException down
                      ? Optional.of(Diagram.of(down.spec(), down.outage()))
                      : Optional.empty(),
                  ErrorText.render(telling.apply(e), look(operated)),
                  Instant.now()));
    } finally {
      looked = System.nanoTime();
    }
  }

  private Overview.Seen read(Session open) {
    ClusterState state = open.cluster().read();
    StatusText.Status status = StatusReading.of(open, state, Map.of());
    return new Overview.Seen(
        Optional.of(open.diagram(state)), StatusText.render(status, look(operated)), status.now());
  }

  private static Look look(InventoryCommand operated) {
    return Look.plain().with(operated.operator());
  }

  @Override
  public synchronized void close() {
    Session open = session;
    session = null;
    if (open != null) {
      open.close();
    }
  }
}

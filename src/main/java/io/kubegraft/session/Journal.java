package io.kubegraft.session;

import io.kubegraft.cluster.Availability;
import io.kubegraft.problem.Operator;
import io.kubegraft.run.Event;
import io.kubegraft.run.RunFolder;
import io.kubegraft.view.run.JsonView;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/// Every event of a run, on disk before the run goes on. When one can't be written the run is to
/// end, in order: no further step is started, those in hand come to their end and are shown.
final class Journal implements Consumer<Event> {
  private static final System.Logger LOG = System.getLogger(Journal.class.getName());

  private final RunFolder folder;
  private final Operator operator;
  private volatile Optional<String> trouble = Optional.empty();
  private boolean finished;

  Journal(RunFolder folder, Operator operator) {
    this.folder = folder;
    this.operator = operator;
  }

  @Override
  public synchronized void accept(Event event) {
    finished |= event instanceof Event.RunFinished;
    append(JsonView.line(event, operator));
  }

  /// What clients felt for a moment. A run goes on without it, and its end is the last line.
  synchronized void felt(Availability moment) {
    if (finished) {
      return;
    }
    try {
      folder.append(JsonView.line(Instant.now(), moment));
    } catch (RunFolder.UnusableException e) {
      LOG.log(
          System.Logger.Level.WARNING,
          "a sample of client requests is missing from the journal",
          e);
    }
  }

  private void append(String line) {
    if (trouble.isPresent()) {
      return;
    }
    try {
      folder.append(line);
    } catch (RunFolder.UnusableException e) {
      trouble = Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /// Why the run can't be kept any more; empty while it can.
  Optional<String> trouble() {
    return trouble;
  }
}

package io.kubegraft.graft.join;

import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.observe.host.ModelProbe;
import io.kubegraft.remote.Host;
import io.kubegraft.time.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// What makes donors nodes, read once for all newcomers of a minute: a look takes a second of a
/// processor on a host that is in service.
public final class DonorFiles {
  private static final Duration FRESH = Duration.ofMinutes(1);

  /// A plan that somebody has read before it was confirmed is older.
  private static final Duration JUST_PLANNED = Duration.ofSeconds(10);

  private final Map<Question, Look> looks = new ConcurrentHashMap<>();

  /// What a survey has just found.
  public void seen(NodeModel model) {
    looks.put(new Question(model.host(), List.of()), new Look(model.withExtras(List.of())));
  }

  public NodeModel of(Host donor) {
    return of(donor, List.of());
  }

  /// @param extras paths of `kubegraft_extra_files`; their files are among the answer's
  public NodeModel of(Host donor, List<String> extras) {
    return looks
        .computeIfAbsent(new Question(donor.name(), extras), _ -> new Look())
        .at(donor, extras);
  }

  /// Makes the next caller list the donor's files again, unless another one already has.
  public void discard(Host donor, List<String> extras, NodeModel outdated) {
    looks.computeIfAbsent(new Question(donor.name(), extras), _ -> new Look()).discard(outdated);
  }

  private record Question(String donor, List<String> extras) {}

  /// One at a time: whoever comes meanwhile waits for the same answer.
  private static final class Look {
    private Optional<NodeModel> found = Optional.empty();
    private Deadline fresh = Deadline.exactly(JUST_PLANNED);
    private boolean used;

    Look() {}

    Look(NodeModel model) {
      found = Optional.of(model);
    }

    synchronized void discard(NodeModel outdated) {
      found = found.filter(model -> !model.equals(outdated));
    }

    synchronized NodeModel at(Host donor, List<String> extras) {
      if (found.isEmpty() || fresh.passed()) {
        found = Optional.of(ModelProbe.read(donor, donor.name(), extras).withExtras(extras));
        used = false;
      }
      if (!used) {
        fresh = Deadline.exactly(FRESH);
        used = true;
      }
      return found.orElseThrow();
    }
  }
}

package io.kubegraft.graft.join;

import io.kubegraft.cluster.NodeModel;
import io.kubegraft.observe.host.ModelProbe;
import io.kubegraft.remote.Host;
import io.kubegraft.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// What makes donors nodes, read once for all newcomers of a minute: a look takes a second of a
/// processor on a host that is in service.
public final class DonorFiles {
  private static final Duration FRESH = Duration.ofMinutes(1);

  private final Map<Question, Look> looks = new ConcurrentHashMap<>();

  public NodeModel of(Host donor) {
    return of(donor, List.of());
  }

  /// @param extras paths of `kubegraft_extra_files`; their files are among the answer's
  public NodeModel of(Host donor, List<String> extras) {
    return looks
        .computeIfAbsent(new Question(donor.name(), extras), _ -> new Look())
        .at(donor, extras);
  }

  private record Question(String donor, List<String> extras) {}

  /// One at a time: whoever comes meanwhile waits for the same answer.
  private static final class Look {
    private Optional<NodeModel> found = Optional.empty();
    private long when;

    synchronized NodeModel at(Host donor, List<String> extras) {
      if (found.isEmpty() || Clock.SYSTEM.nanos() - when > FRESH.toNanos()) {
        found = Optional.of(ModelProbe.read(donor, donor.name(), extras).withExtras(extras));
        when = Clock.SYSTEM.nanos();
      }
      return found.orElseThrow();
    }
  }
}

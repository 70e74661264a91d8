package io.kubegraft.observe.host;

import io.kubegraft.cluster.etcd.SnapshotSource;
import io.kubegraft.cluster.value.Reported;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Queries a host's etcd member with the host's own tools, so it needs no API server.
public final class SnapshotSourceProbe {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private SnapshotSourceProbe() {}

  /// Empty if the member does not respond, or is a learner.
  public static Optional<SnapshotSource> read(Host host) {
    Map<String, String> facts = new HashMap<>();
    host.run(Script.of("query the etcd member", "observe/host/etcd-source.sh"), LIMIT)
        .stdout()
        .lines()
        .map(line -> line.split(" ", 2))
        .filter(words -> words.length == 2)
        .forEach(words -> facts.put(words[0], words[1]));
    String url = facts.getOrDefault("url", "");
    if (!Reported.isUrl(url)) {
      return Optional.empty();
    }
    return Optional.of(
        new SnapshotSource(
            Reported.word(facts.get("name")),
            url,
            facts.containsKey("leader"),
            Optional.ofNullable(facts.get("uid")).map(Reported::word)));
  }
}

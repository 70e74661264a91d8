package io.kubegraft.observe.host;

import io.kubegraft.cluster.node.ClusterTies;
import io.kubegraft.cluster.value.Reported;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Reads a host's {@link ClusterTies}.
public final class TiesProbe {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private TiesProbe() {}

  public static ClusterTies read(Host host) {
    Map<String, String> facts = new HashMap<>();
    host.must(Script.of("find out which cluster it belongs to", "observe/host/ties.sh"), LIMIT)
        .lines()
        .map(line -> line.split(" ", 2))
        .filter(words -> words.length == 2)
        .forEach(words -> facts.put(words[0], Reported.word(words[1])));
    return new ClusterTies(
        Optional.ofNullable(facts.get("name")),
        Optional.ofNullable(facts.get("trusted")),
        Optional.ofNullable(facts.get("member")),
        facts.containsKey("data"));
  }
}

package io.kubegraft.observe.host;

import io.kubegraft.cluster.node.NodeHealth;
import io.kubegraft.cluster.value.HostAnswers;
import io.kubegraft.cluster.value.Reported;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Reads units, logs and disks of nodes that are NotReady.
public final class NodeHealthProbe {
  private NodeHealthProbe() {}

  /// @param timeout for each host, including its login
  public static HostAnswers<NodeHealth> survey(
      Fleet fleet, List<String> hosts, int forks, Duration timeout) {
    Script script = Script.of("diagnose the node", "observe/host/node-health.sh");
    return Answered.of(fleet, hosts, forks, host -> parse(host.must(script, timeout)));
  }

  private static NodeHealth parse(String output) {
    Map<String, String> facts = new HashMap<>();
    output
        .lines()
        .map(line -> line.strip().split(" ", 2))
        .filter(words -> words.length == 2)
        .forEach(words -> facts.putIfAbsent(words[0], words[1]));
    Function<String, Optional<String>> fact =
        name -> Optional.ofNullable(facts.get(name)).map(Reported::line);
    Function<String, NodeHealth.Unit> unit =
        name -> new NodeHealth.Unit(name, fact.apply(name).orElse(""), fact.apply(name + "-error"));
    return new NodeHealth(
        unit.apply("kubelet"),
        unit.apply("containerd"),
        fact.apply("no-binary"),
        facts.containsKey("configured"),
        facts.containsKey("addresses") ? List.of(facts.get("addresses").split(" +")) : List.of(),
        fact.apply("full"),
        fact.apply("uuid").orElse(""),
        facts.containsKey("temporary-root"));
  }
}

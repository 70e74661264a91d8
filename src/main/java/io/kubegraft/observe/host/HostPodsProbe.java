package io.kubegraft.observe.host;

import io.kubegraft.cluster.host.HostPods;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Reads which pods a node has, without the API.
public final class HostPodsProbe {
  private HostPodsProbe() {}

  public static HostPods read(Host host) {
    List<String> lines =
        host.must(
                Script.of("list the pods", "observe/host/host-pods.sh")
                    .then("host_pods; ! command -v crictl >/dev/null || echo crictl"),
                Duration.ofSeconds(30))
            .lines()
            .toList();
    Map<String, String> names = new TreeMap<>();
    lines.stream()
        .filter(line -> line.matches("[0-9a-f-]+ [a-z0-9./-]+"))
        .map(line -> line.split(" ", 2))
        .forEach(words -> names.put(words[0], words[1]));
    return new HostPods(names, lines.contains("crictl"));
  }
}

package io.kubegraft.observe.host;

import io.kubegraft.cluster.host.ComponentProcess;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Reads how long the components of a host have been running.
public final class UptimeProbe {
  private static final Pattern LINE = Pattern.compile("(?m)^([a-z-]+) (\\d{1,9}) (\\d{1,12})$");

  private UptimeProbe() {}

  /// @return the components that run, by name
  public static Map<String, ComponentProcess> read(Host host, Collection<String> components) {
    Script script =
        Script.of("read the uptime of components", "observe/host/uptimes.sh")
            .arguments(List.copyOf(components));
    Map<String, ComponentProcess> running = new TreeMap<>();
    LINE.matcher(host.must(script, Duration.ofSeconds(30)))
        .results()
        .forEach(line ->
            running.put(
                line.group(1),
                new ComponentProcess(
                    Long.parseLong(line.group(2)), Long.parseLong(line.group(3)))));
    running.keySet().retainAll(components);
    return running;
  }
}

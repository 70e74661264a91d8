package io.kubegraft.observe.host;

import io.kubegraft.cluster.host.HostConfig;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Reads the files that `reconfigure` compares and edits.
public final class ConfigProbe {
  private ConfigProbe() {}

  /// The files whose paths don't depend on any setting.
  public static HostConfig read(Host host) {
    List<String> lines = ask(host, "usual_files", List.of());
    Function<String, String> fact =
        name ->
            lines.stream()
                .filter(it -> it.startsWith(name + " "))
                .map(it -> it.substring(name.length() + 1))
                .findFirst()
                .orElse("");
    return new HostConfig(
        files(lines),
        fact.apply("kubelet"),
        fact.apply("containerd"),
        !fact.apply("unconfirmed").isEmpty());
  }

  /// Those of these files that exist.
  public static Map<String, String> read(Host host, List<String> paths) {
    return paths.isEmpty() ? Map.of() : files(ask(host, "files \"$@\"", paths));
  }

  private static List<String> ask(Host host, String call, List<String> paths) {
    return host.must(
            Script.of("read the configuration files", "observe/host/config.sh")
                .arguments(paths)
                .then(call),
            Duration.ofSeconds(30))
        .lines()
        .toList();
  }

  private static Map<String, String> files(List<String> lines) {
    return lines.stream()
        .map(line -> line.split(" ", 3))
        .filter(words -> words.length == 3 && words[0].equals("file"))
        // Most hosts have the same files, so interning saves memory.
        .collect(
            Collectors.toMap(
                words -> words[2],
                words ->
                    new String(Base64.getMimeDecoder().decode(words[1]), StandardCharsets.UTF_8)
                        .intern(),
                (one, _) -> one));
  }
}

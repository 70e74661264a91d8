package io.kubegraft.observe.host;

import io.kubegraft.cluster.Installed;
import io.kubegraft.cluster.KubeletSetup;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/// Reads how a host's kubelet is started: one script, one round trip.
public final class KubeletProbe {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private KubeletProbe() {}

  public static KubeletSetup read(Host host) {
    return parse(
        host.name(),
        host.must(
            "# read how the kubelet is started\n"
                + Script.named("owners.sh")
                + RuntimeKind.functions()
                + Script.named("kubelet.sh"),
            LIMIT));
  }

  static KubeletSetup parse(String host, String output) {
    Map<String, String> single = new LinkedHashMap<>();
    List<String> arguments = new ArrayList<>();
    List<String> pauseFlagIn = new ArrayList<>();
    for (String line : output.lines().toList()) {
      String[] words = line.split(" ", 2);
      String value = words.length > 1 ? words[1] : "";
      if (words[0].equals("argument")) {
        arguments.add(value);
      } else if (words[0].equals("pause-flag")) {
        pauseFlagIn.add(value);
      } else {
        single.put(words[0], value);
      }
    }
    if (!single.containsKey("end")) {
      throw new ObserveException(
          Code.HOST_UNKNOWN,
          host + ": reading how its kubelet is started stopped early",
          Next.on(host, "systemctl status kubelet"));
    }
    Map<?, ?> config = config(single.getOrDefault("config", ""));
    Map<String, Boolean> gates = new HashMap<>();
    if (config.get("featureGates") instanceof Map<?, ?> set) {
      set.forEach(
          (gate, on) -> gates.put(String.valueOf(gate), Boolean.parseBoolean(String.valueOf(on))));
    }
    return new KubeletSetup(
        single.getOrDefault("program", ""),
        Optional.ofNullable(single.get("owner")),
        arguments,
        gates,
        (int) number(single.getOrDefault("cgroup", "")),
        "false".equals(String.valueOf(config.get("failCgroupV1"))),
        number(single.getOrDefault("free", "")),
        single.getOrDefault("glibc", ""),
        pauseFlagIn,
        installed(single.getOrDefault("containerd", "")),
        installed(single.getOrDefault("runc", "")));
  }

  /// @param line its version, and the package that owns it
  private static Optional<Installed> installed(String line) {
    String[] words = line.split(" ", 2);
    return words[0].isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Installed(
                words[0],
                Optional.of(words.length > 1 ? words[1] : "").filter(it -> !it.isEmpty())));
  }

  private static long number(String text) {
    return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
  }

  /// What can't be understood sets nothing: the kubelet that runs would not have started with it.
  private static Map<?, ?> config(String base64) {
    try {
      Object read =
          new Yaml(new SafeConstructor(new LoaderOptions()))
              .load(new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8));
      return read instanceof Map<?, ?> map ? map : Map.of();
    } catch (YAMLException | IllegalArgumentException e) {
      return Map.of();
    }
  }
}

package io.kubegraft.observe.host;

import io.kubegraft.cluster.host.Installed;
import io.kubegraft.cluster.node.KubeletSetup;
import io.kubegraft.observe.call.KubeletConfig;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reads how a host's kubelet is started: one script, one round trip.
public final class KubeletProbe {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private KubeletProbe() {}

  public static KubeletSetup read(Host host) {
    return parse(
        host.name(),
        host.must(
            Script.of(
                "read how the kubelet is started",
                "observe/host/owners.sh",
                "observe/host/processes.sh",
                "observe/host/runtime-kind.sh",
                "observe/host/kubelet.sh"),
            LIMIT));
  }

  static KubeletSetup parse(String host, String output) {
    Map<String, String> single = new LinkedHashMap<>();
    List<String> arguments = new ArrayList<>();
    List<String> obsoleteFlagsIn = new ArrayList<>();
    List<String> otherKubeadms = new ArrayList<>();
    for (String line : output.lines().toList()) {
      String[] words = line.split(" ", 2);
      String value = words.length > 1 ? words[1] : "";
      switch (words[0]) {
        case "argument" -> arguments.add(value);
        case "obsolete-flags" -> obsoleteFlagsIn.add(value);
        case "other-kubeadm" -> otherKubeadms.add(value);
        default -> single.put(words[0], value);
      }
    }
    if (!single.containsKey("end")) {
      throw new ObserveException(
          Code.HOST_UNKNOWN,
          host + ": reading how its kubelet is started stopped early",
          Next.on(host, "systemctl status kubelet"));
    }
    KubeletConfig config =
        KubeletConfig.of(
            new String(
                Base64.getMimeDecoder().decode(single.getOrDefault("config", "")),
                StandardCharsets.UTF_8));
    return new KubeletSetup(
        single.getOrDefault("program", ""),
        Optional.ofNullable(single.get("owner")),
        arguments,
        config.gates(),
        (int) number(single.getOrDefault("cgroup", "")),
        config.acceptsCgroup1(),
        number(single.getOrDefault("free", "")),
        single.getOrDefault("glibc", ""),
        obsoleteFlagsIn,
        otherKubeadms,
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
}

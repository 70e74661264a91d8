package io.kubegraft.observe.host;

import io.kubegraft.cluster.host.SettingsFiles;
import io.kubegraft.cluster.node.KubeletSetup;
import io.kubegraft.observe.call.KubeletConfig;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/// Reads the files of a node that newer programs must understand: all for a plan, some for a step.
public final class SettingsProbe {
  private static final String SCRIPT = "observe/host/settings.sh";

  private SettingsProbe() {}

  public static SettingsFiles read(Host host, KubeletSetup kubelet) {
    String dropIns =
        kubelet.arguments().stream()
            .filter(it -> it.startsWith("--config-dir="))
            .map(it -> it.split("=", 2)[1])
            .reduce("", (_, last) -> last);
    return read(
        host,
        "kubeadm_settings\ncontainerd_settings\nkubelet_settings %s %s"
            .formatted(Shell.quote(kubelet.config().orElse("")), Shell.quote(dropIns)));
  }

  public static SettingsFiles.OfContainerd containerd(Host host) {
    return read(host, "containerd_settings").containerd();
  }

  public static SettingsFiles.OfKubeadm kubeadm(Host host) {
    return read(host, "kubelet_settings /var/lib/kubelet/config.yaml ''; kubeadm_settings")
        .kubeadm();
  }

  private static SettingsFiles read(Host host, String calls) {
    return parse(
        host.must(
            Script.of("read the node's settings", SCRIPT).then(calls), Duration.ofSeconds(30)));
  }

  private static SettingsFiles parse(String output) {
    Map<String, String> kubelet = files(output, "kubelet-file");
    SequencedMap<String, String> containerd = files(output, "containerd-file");
    Map<String, String> values = KubeletConfig.of(kubelet.getOrDefault("config.yaml", "")).values();
    return new SettingsFiles(
        kubelet,
        values,
        new SettingsFiles.OfKubeadm(
            files(output, "kubeadm-flags").values().stream().findFirst(),
            output.lines().anyMatch("instance-config"::equals),
            Optional.ofNullable(values.get("containerRuntimeEndpoint"))),
        new SettingsFiles.OfContainerd(
            containerd.keySet().stream().findFirst(),
            containerd,
            values(output, "deprecated"),
            values(output, "schema-1")));
  }

  private static List<String> values(String output, String kind) {
    return output
        .lines()
        .filter(line -> line.startsWith(kind + " "))
        .map(line -> line.substring(kind.length() + 1))
        .toList();
  }

  private static SequencedMap<String, String> files(String output, String kind) {
    SequencedMap<String, String> files = new LinkedHashMap<>();
    for (String value : values(output, kind)) {
      String[] words = value.split(" ", 2);
      files.put(decoded(words[0]), words.length > 1 ? decoded(words[1]) : "");
    }
    return files;
  }

  private static String decoded(String base64) {
    return new String(Base64.getMimeDecoder().decode(base64), StandardCharsets.UTF_8);
  }
}

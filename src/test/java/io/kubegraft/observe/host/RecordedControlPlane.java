package io.kubegraft.observe.host;

import io.kubegraft.cluster.controlplane.ApiFront;
import io.kubegraft.cluster.controlplane.ClusterSettings;
import io.kubegraft.cluster.controlplane.Component;
import io.kubegraft.cluster.controlplane.ControlPlaneModel;
import io.kubegraft.observe.api.KubeadmConfig;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/// A control plane as a release of Kubespray left it on a host, with the ClusterConfiguration that
/// kubeadm keeps of it. Tests change the texts.
public final class RecordedControlPlane {
  private final String release;
  private final Map<String, UnaryOperator<String>> edits = new LinkedHashMap<>();
  private final Map<String, Set<String>> patches = new LinkedHashMap<>();
  private boolean lendsPatches = true;

  /// @param release such as `2.31`
  public RecordedControlPlane(String release) {
    this.release = release;
  }

  /// @param file name of a component, or `ClusterConfiguration`
  public RecordedControlPlane edited(String file, String from, String to) {
    edits.merge(
        file,
        text -> {
          if (!text.contains(from)) {
            throw new IllegalArgumentException(file + " has no " + from);
          }
          return text.replace(from, to);
        },
        (before, next) -> text -> next.apply(before.apply(text)));
    return this;
  }

  /// @param names what it names
  public RecordedControlPlane patched(String file, String... names) {
    patches.put(file, Set.of(names));
    return this;
  }

  /// As where the configuration that it joined with names no folder of patches.
  public RecordedControlPlane keepingItsPatches() {
    lendsPatches = false;
    return this;
  }

  public ControlPlaneModel model() {
    Map<Component.Name, Component> components = new EnumMap<>(Component.Name.class);
    for (Component.Name name : Component.Name.values()) {
      components.put(name, StaticPod.parse(text(name.program()), name.program()));
    }
    return new ControlPlaneModel(
        "k8s-node1",
        patches.keySet().stream()
            .filter(_ -> lendsPatches)
            .map("/etc/kubernetes/patches/"::concat)
            .toList(),
        Map.of(),
        Optional.empty(),
        Map.of(),
        Set.of(),
        Map.of(),
        Optional.empty(),
        components,
        patches,
        ApiFront.NONE);
  }

  public ClusterSettings settings() {
    return KubeadmConfig.parse(text("ClusterConfiguration"), "", "");
  }

  private String text(String file) {
    String path = "kubespray-" + release + "/" + file + ".yaml";
    try (InputStream in =
        Objects.requireNonNull(RecordedControlPlane.class.getResourceAsStream(path), path)) {
      String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      return edits.getOrDefault(file, UnaryOperator.identity()).apply(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

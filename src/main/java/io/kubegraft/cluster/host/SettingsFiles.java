package io.kubegraft.cluster.host;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The files of a node that newer programs must understand.
///
/// @param kubelet texts by name: `config.yaml`, and drop-ins below `config.d/`
/// @param kubeletValues what the first of them sets, by keys such as `logging.verbosity`
public record SettingsFiles(
    Map<String, String> kubelet,
    Map<String, String> kubeletValues,
    OfKubeadm kubeadm,
    OfContainerd containerd) {
  public SettingsFiles {
    kubelet = Map.copyOf(kubelet);
    kubeletValues = Map.copyOf(kubeletValues);
  }

  /// @param flags the text of kubeadm-flags.env
  /// @param hasInstanceConfig whether instance-config.yaml lies beside it
  /// @param socket of the runtime, if the kubelet's config.yaml names one
  public record OfKubeadm(
      Optional<String> flags, boolean hasInstanceConfig, Optional<String> socket) {}

  /// @param config the path of its configuration, if it has one
  /// @param texts of that file and all that it imports, by path, without passwords
  /// @param deprecated what it has seen in use since it was started, by its own IDs
  /// @param schema1 images that were pulled in that format
  public record OfContainerd(
      Optional<String> config,
      Map<String, String> texts,
      List<String> deprecated,
      List<String> schema1) {
    public OfContainerd {
      texts = Map.copyOf(texts);
      deprecated = List.copyOf(deprecated);
      schema1 = List.copyOf(schema1);
    }
  }
}

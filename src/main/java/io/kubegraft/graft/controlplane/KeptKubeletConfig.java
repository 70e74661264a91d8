package io.kubegraft.graft.controlplane;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kubegraft.observe.call.KubeletConfig;
import io.kubegraft.remote.Host;
import java.util.Map;

/// `kubeadm upgrade` writes the kubelet's configuration anew from ConfigMap kubelet-config. A patch
/// makes it write the host's own settings. So there is no moment in which the file lacks them, and
/// nothing to put back after a kill.
final class KeptKubeletConfig {
  private KeptKubeletConfig() {}

  /// The patch by its name, which sorts after the host's own; none if the file has no settings.
  static Map<String, String> asPatch(Host host) {
    Map<?, ?> own = KubeletConfig.parsed(host.readText("/var/lib/kubelet/config.yaml").orElse(""));
    if (!"KubeletConfiguration".equals(own.get("kind"))) {
      return Map.of();
    }
    ObjectNode patch = new ObjectMapper().valueToTree(own);
    return Map.of(
        "kubeletconfiguration~own+strategic.json", patch.put("$patch", "replace").toString());
  }
}

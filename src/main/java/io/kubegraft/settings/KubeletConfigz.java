package io.kubegraft.settings;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/// The effective configuration of a running kubelet.
public record KubeletConfigz(JsonNode config) {
  public KubeletConfigz(String json) {
    this(Values.parse(json).path("kubeletconfig"));
  }

  public Optional<String> get(String key) {
    return config.at("/" + key).asOptional().map(JsonNode::toString);
  }

  /// Whether its serving certificate is the one that the kubelet generates when it gets none from
  /// the cluster or from a file.
  public boolean isSelfSigned() {
    return !config.path("serverTLSBootstrap").asBoolean()
        && config.path("tlsCertFile").asText().matches("|/var/lib/kubelet/pki/kubelet\\.crt");
  }

  /// The kubelet omits zero values, and shows a default for a key that is unset or, as kubeadm
  /// writes it, `0s`.
  public boolean has(DesiredValue value) {
    Optional<String> live = get(value.key());
    return value.value().isEmpty()
        || (value.isMetBy(Optional.of("0")) && live.filter(it -> it.endsWith("s\"")).isPresent())
        || value.isMetBy(live)
        || (live.isEmpty() && value.value().get().matches("0|false|\"\"|\\[]"));
  }
}

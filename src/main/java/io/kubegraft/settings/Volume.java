package io.kubegraft.settings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/// A host path in a static pod. Its key is `mount PATH`.
public record Volume(String name, String hostPath, boolean readOnly) {
  public static final String KEY = "mount ";

  public static Volume parse(String value) {
    String[] parts = value.split(" ", 3);
    return new Volume(parts[0], parts[2], parts[1].equals("ro"));
  }

  /// @param item of kubeadm's `extraVolumes`
  static Volume of(JsonNode item) {
    return new Volume(
        item.path("name").asText(),
        item.path("hostPath").asText(),
        item.path("readOnly").asBoolean());
  }

  ObjectNode mountedAt(String path) {
    return Values.JSON
        .createObjectNode()
        .put("mountPath", path)
        .put("name", name)
        .put("readOnly", readOnly);
  }

  @Override
  public String toString() {
    return name + (readOnly ? " ro " : " rw ") + hostPath;
  }
}

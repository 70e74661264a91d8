package io.kubegraft.settings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;

/// A hosts.toml without its default values, so that equivalent files are equal.
///
/// @param mirrors their URLs, in the order in which containerd tries them
public record RegistryHosts(List<String> mirrors, JsonNode options) {
  public static RegistryHosts of(String prefix, String toml) {
    ObjectNode options = (ObjectNode) ContainerdConfig.parse(toml);
    if (options.path("server").asText().equals("https://" + prefix)) {
      options.remove("server");
    }
    for (JsonNode mirror : options.path("host")) {
      if (mirror instanceof ObjectNode table) {
        table.removeIf(value -> value.isBoolean() && !value.asBoolean());
      }
    }
    return new RegistryHosts(
        options.path("host").propertyStream().map(Map.Entry::getKey).toList(), options);
  }

  /// Without headers, which usually hold credentials.
  static String describe(String prefix, String toml) {
    try {
      JsonNode options = of(prefix, toml).options;
      options
          .findParents("header")
          .forEach(table -> ((ObjectNode) table).put("header", "(hidden)"));
      return DesiredValue.withoutLogins(
          options.toString().replace("\":", " ").replace("\"", "").replace(",", ", "));
    } catch (IllegalArgumentException _) {
      return "(invalid TOML)";
    }
  }
}

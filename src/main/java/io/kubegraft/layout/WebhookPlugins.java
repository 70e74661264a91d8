package io.kubegraft.layout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The API server's two admission plugins that call webhooks.
public final class WebhookPlugins {
  private static final List<String> NAMES =
      List.of("MutatingAdmissionWebhook", "ValidatingAdmissionWebhook");
  private static final String ENABLE = "enable-admission-plugins";
  private static final String DISABLE = "disable-admission-plugins";

  private WebhookPlugins() {}

  /// The text of kubeadm-config.yaml with both disabled. They also leave the list of enabled
  /// plugins, because an API server does not start with a plugin in both lists.
  public static String disabledIn(String kubeadmConfig) {
    return YamlTree.join(YamlTree.documents(kubeadmConfig).stream().map(WebhookPlugins::edited));
  }

  private static String edited(String document) {
    ObjectNode config = YamlTree.parse(document);
    if (!config.path("kind").asText().equals("ClusterConfiguration")) {
      return document;
    }
    ObjectNode server = config.withObjectProperty("apiServer");
    if (config.path("apiVersion").asText().equals(KubeadmTemplate.V1BETA4)) {
      ArrayNode flags = server.withArrayProperty("extraArgs");
      for (JsonNode flag : flags) {
        if (flag.path("name").asText().equals(ENABLE)) {
          ((ObjectNode) flag).put("value", without(flag.path("value")));
        }
      }
      // The API server adds up repeated lists.
      flags.addObject().put("name", DISABLE).put("value", String.join(",", NAMES));
    } else {
      ObjectNode flags = server.withObjectProperty("extraArgs");
      if (flags.has(ENABLE)) {
        flags.put(ENABLE, without(flags.path(ENABLE)));
      }
      String others = without(flags.path(DISABLE));
      flags.put(DISABLE, (others.isEmpty() ? "" : others + ",") + String.join(",", NAMES));
    }
    return YamlTree.print(config);
  }

  private static String without(JsonNode plugins) {
    return Stream.of(plugins.asText().split(","))
        .filter(name -> !NAMES.contains(name))
        .collect(Collectors.joining(","));
  }
}

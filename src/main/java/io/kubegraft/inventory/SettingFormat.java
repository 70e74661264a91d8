package io.kubegraft.inventory;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The values that a [Setting] accepts.
public enum SettingFormat {
  TEXT("one line of text", "\\P{Cntrl}*"),
  BLOCK("text", "(?s).*"),
  FLAG("true or false", ""),
  NUMBER("a whole number", "\\d{1,18}"),
  VERSION("a complete version, such as 1.2.3", "v?[1-9]\\d?(\\.(0|[1-9]\\d{0,2})){2}"),
  SUBNET("an IPv4 range, such as 10.233.0.0/18", "[\\d.]+/([12]?\\d|3[0-2])"),
  ADDRESS("an IPv4 address", "[\\d.]+"),
  NAME("a DNS name or an address", "[\\w*:][\\w.:-]*"),
  PATH("an absolute path", "(/[\\w.@+-]+)+"),
  NETWORK(
      "calico, flannel, cilium, custom_cni or none", "calico|flannel|cilium|custom_cni|cni|none"),
  PROXY_MODE("iptables, ipvs or nftables", "iptables|ipvs|nftables"),
  CIPHER("secretbox, aescbc or aesgcm", "secretbox|aescbc|aesgcm"),
  LIST("a list of one-line values", "\\P{Cntrl}+"),
  NAMES("a list of DNS names or addresses", "[\\w*:\\[][\\w.:\\]-]*"),
  MAP("a dictionary", ""),
  FLAT_MAP("a dictionary of one-line values", "\\P{Cntrl}*"),
  BASE64("base64", "[A-Za-z0-9+/\\s]+={0,2}\\s*"),
  GATES("a list of Name=true or Name=false", "(?i)\\w+=(true|false)"),
  MIRRORS("a list with a prefix for each registry, and a host for each mirror", "\\w[\\w.:-]*"),
  VOLUMES("a list of {name, hostPath, mountPath}", "[a-z0-9-]{1,63}( /\\P{Cntrl}*){2}"),
  SYSCTLS("a list of {name, value}", "\\w[\\w-]*((\\.[\\w-]+)+|(/[\\w-]+)+)");

  private static final ObjectMapper JSON = new ObjectMapper();

  private final String expected;
  private final String pattern;

  SettingFormat(String expected, String pattern) {
    this.expected = expected;
    this.pattern = pattern;
  }

  /// @param text a default from the table; empty if there is none
  JsonNode parse(String text) {
    if (text.isEmpty()) {
      return JSON.missingNode();
    }
    return switch (this) {
      case FLAG -> JSON.getNodeFactory().booleanNode(Boolean.parseBoolean(text));
      case NUMBER -> JSON.getNodeFactory().numberNode(Long.parseLong(text));
      case LIST -> JSON.createArrayNode().add(text);
      default -> JSON.getNodeFactory().textNode(text);
    };
  }

  /// Empty if the variable is unset, null or an empty string.
  ///
  /// @throws InventoryException if its value has another format
  Optional<JsonNode> read(Inventory inventory, String host, String variable) {
    return inventory
        .value(host, variable)
        .filter(value -> !"".equals(value))
        .map(value ->
            switch (this) {
              case FLAG -> parse(inventory.bool(host, variable).orElseThrow().toString());
              case LIST, NAMES, GATES, MIRRORS, VOLUMES, SYSCTLS ->
                  valid(
                      tree(inventory.list(host, variable).orElseThrow()),
                      inventory,
                      host,
                      variable);
              case MAP, FLAT_MAP ->
                  valid(
                      tree(inventory.map(host, variable).orElseThrow()), inventory, host, variable);
              default ->
                  parse(
                      valid(
                              tree(inventory.string(host, variable).orElseThrow()),
                              inventory,
                              host,
                              variable)
                          .asText());
            });
  }

  private JsonNode valid(JsonNode value, Inventory inventory, String host, String variable) {
    boolean valid =
        switch (this) {
          case MAP -> true;
          case MIRRORS ->
              value
                  .valueStream()
                  .allMatch(it ->
                      matches(it.path("prefix"))
                          && it.path("mirrors")
                              .valueStream()
                              .allMatch(mirror -> mirror.path("host").isTextual()));
          case VOLUMES ->
              value
                  .valueStream()
                  .allMatch(it ->
                      String.join(
                              " ",
                              it.path("name").asText(),
                              it.path("hostPath").asText(),
                              it.path("mountPath").asText())
                          .matches(pattern));
          case SYSCTLS ->
              value
                  .valueStream()
                  .allMatch(it -> matches(it.path("name")) && it.hasNonNull("value"));
          case BASE64 -> value.asText().replaceAll("\\s", "").length() % 4 == 0 && matches(value);
          case LIST, NAMES, GATES -> value.valueStream().allMatch(this::matches);
          case FLAT_MAP ->
              value
                  .propertyStream()
                  .allMatch(it -> it.getKey().matches("[\\w.-]+") && matches(it.getValue()));
          case SUBNET, ADDRESS ->
              matches(value) && Address.isIpv4(value.asText().replaceFirst("/.*", ""));
          default -> matches(value);
        };
    if (!valid) {
      throw inventory.wrong(
          host,
          variable,
          "must be " + expected,
          "Fix the value, or remove the variable to use its default.");
    }
    return value;
  }

  private boolean matches(JsonNode value) {
    return value.isValueNode() && !value.isNull() && value.asText().matches(pattern);
  }

  private static JsonNode tree(Object value) {
    return switch (value) {
      case Map<?, ?> map -> {
        ObjectNode object = JSON.createObjectNode();
        map.forEach((key, item) -> object.set(PyText.str(key), tree(item)));
        yield object;
      }
      case List<?> list ->
          JSON.createArrayNode().addAll(list.stream().map(SettingFormat::tree).toList());
      case Null _ -> JSON.nullNode();
      default -> JSON.valueToTree(value);
    };
  }
}

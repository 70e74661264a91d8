package io.kubegraft.graft.etcd;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Rewrites the lists of etcd members in the settings of Calico and Cilium.
final class EndpointLists {
  private static final Pattern JOINED =
      Pattern.compile("(\"etcd_endpoints\": *\"|\\bETCD_ENDPOINTS=)https?://[^\\s\"]+");
  private static final Pattern YAML =
      Pattern.compile("(?m)^(endpoints:\\n)( *- )\\S+(?:\\n *- \\S+)*+");

  private EndpointLists() {}

  /// @param key of the ConfigMap entry, or the path of the file
  static String with(String key, String text, List<String> urls) {
    String joined = String.join(",", urls);
    return switch (key) {
      case "etcd_endpoints" -> joined;
      case "etcd-config" ->
          YAML.matcher(text)
              .replaceFirst(found ->
                  Matcher.quoteReplacement(
                      found.group(1)
                          + urls.stream()
                              .map(found.group(2)::concat)
                              .collect(Collectors.joining("\n"))));
      default -> JOINED.matcher(text).replaceAll("$1" + Matcher.quoteReplacement(joined));
    };
  }
}

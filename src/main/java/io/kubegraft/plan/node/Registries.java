package io.kubegraft.plan.node;

import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.plan.step.Identity;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The registries, mirrors and proxies that a donor pulls from.
public final class Registries {
  private Registries() {}

  /// The lines of the donor's /etc/hosts for their names, `address name…`, without other names.
  static List<String> hostsLines(NodeModel donor, Identity itself) {
    Set<String> wanted =
        donor.site().registries().stream().map(Registries::host).collect(Collectors.toSet());
    wanted.remove("localhost");
    return donor.settings().hostsLines().stream()
        .flatMap(line -> {
          List<String> words = List.of(line.strip().split("\\s+"));
          List<String> names =
              words.stream()
                  .skip(1)
                  .filter(name -> wanted.contains(name.toLowerCase(Locale.ROOT)))
                  .toList();
          // Debian has a host's own name at 127.0.1.1.
          boolean donors =
              words.getFirst().startsWith("127.")
                  && names.stream().anyMatch(name -> isOf(itself, name));
          return names.isEmpty()
              ? Stream.empty()
              : Stream.of(
                  (donors ? itself.address() : words.getFirst()) + " " + String.join(" ", names));
        })
        .distinct()
        .toList();
  }

  /// Those that run on the donor itself, as `host` or `host:port`.
  public static List<String> onDonor(NodeModel donor, Identity itself) {
    return donor.site().registries().stream()
        .filter(registry -> isOf(itself, host(registry)))
        .sorted()
        .toList();
  }

  private static boolean isOf(Identity donor, String host) {
    return donor.addresses().contains(host)
        || donor.names().stream().anyMatch(name -> (host + ".").startsWith(name + "."));
  }

  private static String host(String registry) {
    return registry.replaceFirst(":\\d+$", "").replaceAll("[\\[\\]]", "").toLowerCase(Locale.ROOT);
  }
}

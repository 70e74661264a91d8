package io.kubegraft.observe.host;

import io.kubegraft.cluster.host.DnsClient;
import io.kubegraft.cluster.node.Site;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What site.sh and extra.sh printed. The lines of each extra path come last, behind `extra PATH`.
final class SiteLines {
  private static final String EXTRA = "extra ";
  private static final Pattern AUTHORITY =
      Pattern.compile("(?:[A-Za-z0-9][A-Za-z0-9._-]*|\\[[0-9A-Fa-f:]+\\])(?::\\d+)?");

  /// Kubespray adds it on every node, but whoever asks etcd names this CA by its path.
  private static final Pattern ETCDS_CA = Pattern.compile("/etcd-ca\\.(?:crt|pem)$");

  private final List<String> lines;

  SiteLines(List<String> lines) {
    this.lines = lines;
  }

  List<String> beforeExtras() {
    return section(0);
  }

  Site site() {
    List<String> own = beforeExtras();
    Map<String, Site.Extra> extras = new HashMap<>();
    int at = own.size();
    while (at < lines.size()) {
      List<String> section = section(at + 1);
      extras.put(lines.get(at).substring(EXTRA.length()), extra(section));
      at += section.size() + 1;
    }
    Set<String> clients = values(own, "dns-client").collect(Collectors.toSet());
    return new Site(
        values(own, "site").collect(Collectors.toSet()),
        values(own, "trusted").filter(ETCDS_CA.asPredicate().negate()).collect(Collectors.toSet()),
        values(own, "registry").filter(AUTHORITY.asMatchPredicate()).collect(Collectors.toSet()),
        Stream.of(DnsClient.values())
            .filter(client -> clients.contains(client.program()))
            .collect(Collectors.toSet()),
        extras);
  }

  private List<String> section(int from) {
    return lines.subList(from, lines.size()).stream()
        .takeWhile(line -> !line.startsWith(EXTRA))
        .toList();
  }

  private static Site.Extra extra(List<String> lines) {
    Map<String, String> links = pairs(lines, "link");
    return new Site.Extra(
        values(lines, "file").map(file -> ModelProbe.file(file, links)).toList(),
        pairs(lines, "stays"),
        lines.contains("names-host"),
        values(lines, "trouble").findFirst());
  }

  private static Map<String, String> pairs(List<String> lines, String key) {
    return values(lines, key)
        .map(value -> value.split("\\|", 2))
        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (first, _) -> first));
  }

  private static Stream<String> values(List<String> lines, String key) {
    return lines.stream()
        .filter(line -> line.startsWith(key + " "))
        .map(line -> line.substring(key.length() + 1));
  }
}

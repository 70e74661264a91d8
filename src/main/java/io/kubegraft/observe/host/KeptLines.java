package io.kubegraft.observe.host;

import io.kubegraft.cluster.host.DnsClient;
import io.kubegraft.cluster.host.HostFacts.Kept;
import io.kubegraft.cluster.host.HostFacts.Resolver;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the probe printed of the next boot and of the files that a host has.
final class KeptLines {
  private static final String KUBESPRAYS_BLOCK = "# Ansible entries BEGIN";

  private final ProbeAnswer answer;

  KeptLines(ProbeAnswer answer) {
    this.answer = answer;
  }

  Kept kept() {
    return new Kept(
        boot(),
        answer.pairs("leads", target -> target),
        answer.all("masked").contains("swap.target"),
        selinux(),
        resolver(),
        answer.pairs("present", word -> word.equals("yes")));
  }

  /// Lines `FILE TEXT`. systemd takes a setting with slashes as well, and a dash before it for "if
  /// there is such a one".
  private Map<String, Map<String, String>> boot() {
    Map<String, Map<String, String>> boot = new LinkedHashMap<>();
    for (String line : answer.all("boot")) {
      int space = line.indexOf(' ');
      String text = space < 0 ? "" : line.substring(space).strip();
      if (text.isEmpty() || text.startsWith("#") || text.startsWith(";")) {
        continue;
      }
      Map<String, String> entries =
          boot.computeIfAbsent(line.substring(0, space), _ -> new LinkedHashMap<>());
      int equals = text.indexOf('=');
      if (line.startsWith("/etc/modules")) {
        entries.put(ProbeAnswer.words(text).getFirst().replace('-', '_'), "");
      } else if (equals > 0) {
        String key = text.substring(0, equals).strip().replaceFirst("^-", "");
        entries.put(
            key.contains("/") ? key.replace('/', '.') : key,
            String.join(" ", ProbeAnswer.words(text.substring(equals + 1))));
      }
    }
    Map<String, Map<String, String>> copy = new HashMap<>();
    boot.forEach((file, entries) -> copy.put(file, Map.copyOf(entries)));
    return copy;
  }

  private String selinux() {
    return answer.all("selinux-boot").stream()
        .map(line -> line.substring(line.indexOf('=') + 1).strip().toLowerCase(Locale.ROOT))
        .reduce("", (_, later) -> later);
  }

  private Resolver resolver() {
    List<String> clients = answer.all("dns-client");
    return new Resolver(
        answer.all("resolver").contains(KUBESPRAYS_BLOCK),
        keeper(),
        Stream.of(DnsClient.values())
            .filter(client -> clients.contains(client.program()))
            .collect(Collectors.toSet()),
        loopback());
  }

  private String keeper() {
    List<String> links = answer.all("resolver-link");
    if (!links.isEmpty()) {
      return links.getFirst().strip();
    }
    String comments = String.join("\n", answer.all("resolver")).toLowerCase(Locale.ROOT);
    return Stream.of("NetworkManager", "systemd-resolved", "resolvconf", "dhcpcd", "netconfig")
        .filter(name -> comments.contains(name.toLowerCase(Locale.ROOT)))
        .filter(name -> !answer.all("resolver-left").contains(name))
        .findFirst()
        .orElse(answer.all("dhclient").isEmpty() ? "" : "dhclient");
  }

  /// Lines `FILE nameserver ADDRESS`.
  private Map<String, List<String>> loopback() {
    Map<String, List<String>> servers = new HashMap<>();
    for (String line : answer.all("dns-server")) {
      List<String> words = ProbeAnswer.words(line);
      if (words.size() > 2) {
        servers.computeIfAbsent(words.getFirst(), _ -> new ArrayList<>()).add(words.get(2));
      }
    }
    servers
        .values()
        .removeIf(all -> !all.stream().allMatch(it -> it.startsWith("127.") || it.equals("::1")));
    return servers;
  }
}

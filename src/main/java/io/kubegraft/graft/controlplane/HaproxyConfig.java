package io.kubegraft.graft.controlplane;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The API servers in a haproxy.cfg, be it Kubespray's for a worker or somebody's own for a control
/// plane. A section that leads to one of them leads to API servers alone; all others are left as
/// they are, to the letter.
final class HaproxyConfig {
  static final String PATH = "/etc/haproxy/haproxy.cfg";

  /// Where KubeKey has that of workers.
  static final String KUBEKEYS = "/etc/kubekey/haproxy/haproxy.cfg";

  private static final Pattern SECTION =
      Pattern.compile(
          "\\s*(global|defaults|frontend|backend|listen|userlist|peers|resolvers|mailers|cache"
              + "|program|http-errors|ring|log-forward|fcgi-app)(\\s+(?<name>\\S+).*)?");
  private static final Pattern SERVER =
      Pattern.compile(
          "(?<before>\\s*server\\s+)(?<name>\\S+)(?<gap>\\s+)(?<address>\\S+)(?<rest>.*)");
  private static final Pattern BIND = Pattern.compile("\\s*bind\\s+(?<address>[^\\s,]+).*");
  private static final Pattern LEADS =
      Pattern.compile("\\s*(default_backend|use_backend)\\s+(?<name>\\S+).*");

  /// Ways of dealing connections out by which one client always comes to the same server.
  private static final Pattern STICKY =
      Pattern.compile("(?m)^\\s*(balance\\s+(source|first|hash)|stick\\s+on)\\b");

  private static final Set<String> ANYWHERE = Set.of("", "*", "0.0.0.0", "::", "[::]");

  private final List<Section> sections = new ArrayList<>();

  HaproxyConfig(String text) {
    Section section = new Section("", "");
    sections.add(section);
    for (String line : text.split("(?<=\n)", -1)) {
      Matcher head = SECTION.matcher(line.stripTrailing());
      if (head.matches()) {
        section = new Section(head.group(1), Optional.ofNullable(head.group("name")).orElse(""));
        sections.add(section);
      }
      section.lines.add(line);
    }
  }

  /// @param name of the section
  private record Section(String kind, String name, List<String> lines) {
    Section(String kind, String name) {
      this(kind, name, new ArrayList<>());
    }

    Map<String, Matcher> servers() {
      Map<String, Matcher> servers = new LinkedHashMap<>();
      for (String line : lines) {
        Matcher server = SERVER.matcher(line.stripTrailing());
        if (server.matches()) {
          servers.put(line, server);
        }
      }
      return servers;
    }
  }

  /// Whether its sections for the API lead to just these.
  ///
  /// @param servers host:port by name
  boolean leadsTo(Map<String, String> servers) {
    List<Section> ours = ofTheApi(servers);
    return !ours.isEmpty()
        && ours.stream()
            .allMatch(section ->
                Set.copyOf(servers.values())
                    .equals(
                        new HashSet<>(
                            section.servers().values().stream()
                                .map(server -> address(server, servers))
                                .toList())));
  }

  boolean isOfTheApi(Map<String, String> servers) {
    return !ofTheApi(servers).isEmpty();
  }

  /// Whether nobody else would miss it.
  boolean isOnlyOfTheApi(Map<String, String> servers) {
    List<Section> ours = ofTheApi(servers);
    return !ours.isEmpty()
        && sections.stream()
            .allMatch(section -> section.servers().isEmpty() || ours.contains(section));
  }

  private List<Section> ofTheApi(Map<String, String> servers) {
    return sections.stream()
        .filter(section ->
            section.servers().values().stream()
                .anyMatch(server -> servers.containsValue(address(server, servers))))
        .toList();
  }

  /// A server may be written by the name of its host.
  private static String address(Matcher server, Map<String, String> servers) {
    String written = server.group("address");
    int colon = written.lastIndexOf(':');
    String named = colon < 0 ? null : servers.get(written.substring(0, colon));
    return named != null && named.endsWith(written.substring(colon)) ? named : written;
  }

  String leadingTo(Map<String, String> servers) {
    return leadingTo(servers, servers);
  }

  /// The text with these. Whoever is there already keeps its line; a new one gets the first one's
  /// options.
  ///
  /// @param known by whom the sections of the API are found: these, and those that were there
  String leadingTo(Map<String, String> servers, Map<String, String> known) {
    List<Section> ours = ofTheApi(known);
    StringBuilder text = new StringBuilder();
    for (Section section : sections) {
      (ours.contains(section) ? changed(section, servers) : section.lines()).forEach(text::append);
    }
    return text.toString();
  }

  private static List<String> changed(Section section, Map<String, String> servers) {
    Map<String, Matcher> there = section.servers();
    Matcher model = there.values().iterator().next();
    Map<String, String> missing = new TreeMap<>(servers);
    there.values().forEach(server -> missing.values().remove(address(server, servers)));
    List<String> lines = new ArrayList<>();
    int last = -1;
    for (String line : section.lines()) {
      Matcher server = there.get(line);
      if (server == null) {
        lines.add(line);
      } else {
        if (servers.containsValue(address(server, servers))) {
          lines.add(line);
        }
        last = lines.size();
      }
    }
    List<String> added = new ArrayList<>();
    missing.forEach((name, address) -> added.add(line(model, name, address)));
    if (last > 0 && !lines.get(last - 1).endsWith("\n")) {
      lines.set(last - 1, lines.get(last - 1) + "\n");
    }
    lines.addAll(last, added);
    return lines;
  }

  /// A cookie is called like its server.
  private static String line(Matcher model, String name, String address) {
    String rest =
        Pattern.compile("(?<=\\scookie\\s)" + Pattern.quote(model.group("name")) + "(?=\\s|$)")
            .matcher(model.group("rest"))
            .replaceAll(Matcher.quoteReplacement(name));
    return model.group("before") + name + model.group("gap") + address + rest + "\n";
  }

  /// Where it listens for clients of the API, as seen from its own host. Empty where that is an
  /// address which may be another host's now.
  Optional<ListenAddress> listens(Map<String, String> servers) {
    List<Section> ours = ofTheApi(servers);
    Set<String> names = new HashSet<>(ours.stream().map(Section::name).toList());
    return sections.stream()
        .filter(section ->
            ours.contains(section)
                || section.lines().stream()
                    .map(line -> LEADS.matcher(line.stripTrailing()))
                    .anyMatch(to -> to.matches() && names.contains(to.group("name"))))
        .flatMap(section -> section.lines().stream())
        .map(line -> BIND.matcher(line.stripTrailing()))
        .filter(Matcher::matches)
        .flatMap(bind -> local(bind.group("address")).stream())
        .findFirst();
  }

  private static Optional<ListenAddress> local(String bind) {
    int colon = bind.lastIndexOf(':');
    String port = bind.substring(colon + 1);
    String host = colon < 0 ? "" : bind.substring(0, colon).replaceFirst("^ipv[46]@", "");
    if (!port.matches("[0-9]{1,5}")) {
      return Optional.empty();
    }
    return ANYWHERE.contains(host)
        ? Optional.of(new ListenAddress("127.0.0.1", Integer.parseInt(port)))
        : Optional.of(new ListenAddress(host, Integer.parseInt(port)))
            .filter(address -> address.host().startsWith("127."));
  }

  /// Whether one client comes to all of them in turn.
  boolean dealsOut(Map<String, String> servers) {
    List<Section> ours = ofTheApi(servers);
    return sections.stream()
        .filter(section -> ours.contains(section) || section.kind().equals("defaults"))
        .noneMatch(section -> STICKY.matcher(String.join("", section.lines())).find());
  }
}

package io.kubegraft.observe.front;

import io.kubegraft.cluster.controlplane.ApiFront.Unclear;
import io.kubegraft.observe.front.HaproxySyntax.Line;
import io.kubegraft.observe.front.HaproxySyntax.Section;
import io.kubegraft.observe.front.Span.Edit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The API servers in haproxy's files, be they Kubespray's for a worker or somebody's own for a
/// control plane. A backend of the API leads to API servers alone. Every byte that a change is not
/// about stays.
///
/// Servers are given as host:port by the names of their nodes.
public final class HaproxyConfig {
  public static final String PATH = "/etc/haproxy/haproxy.cfg";

  /// Where KubeKey has that of workers.
  public static final String KUBEKEYS = "/etc/kubekey/haproxy/haproxy.cfg";

  private static final Set<String> ANYWHERE = Set.of("", "*", "0.0.0.0", "::", "[::]");

  /// Ways of dealing connections out by which one client comes to all servers.
  private static final Set<String> IN_TURN =
      Set.of("roundrobin", "static-rr", "leastconn", "random");

  private final Map<String, String> texts;
  private final Set<String> ports;
  private final List<Section> sections;

  /// @param texts by path, in the order in which haproxy reads them
  /// @param ports at which the host itself asks for the API
  public HaproxyConfig(Map<String, String> texts, Set<String> ports) {
    this.texts = Collections.unmodifiableMap(new LinkedHashMap<>(texts));
    this.ports = Set.copyOf(ports);
    this.sections = HaproxySyntax.sections(texts);
  }

  /// By path, the main file first.
  public Map<String, String> texts() {
    return texts;
  }

  /// host:port of all servers, but of those that a backend singles out.
  public List<String> servers() {
    return backends()
        .filter(backend -> !singlesOut(backend))
        .flatMap(backend -> written(backend).stream())
        .filter(server -> server.matches("[!-~]+:[0-9]+"))
        .toList();
  }

  /// host:port of those that a backend singles out.
  public List<String> singledOut() {
    return backends().filter(this::singlesOut).flatMap(it -> written(it).stream()).toList();
  }

  /// Names of the backends that lead to one of these, and are not the API's.
  public List<String> leftAlone(Map<String, String> known) {
    List<Section> ours = ofTheApi(known);
    return backends()
        .filter(backend -> hasAny(backend, known) && !ours.contains(backend))
        .map(Section::name)
        .toList();
  }

  public List<Unclear> unclear() {
    return backends().flatMap(HaproxyConfig::unclear).toList();
  }

  /// The same of the API's backends alone.
  public List<Unclear> unclear(Map<String, String> known) {
    return ofTheApi(known).stream().flatMap(HaproxyConfig::unclear).toList();
  }

  private static Stream<Unclear> unclear(Section backend) {
    return backend
        .named("server", "server-template", "use-server")
        .flatMap(line ->
            doubt(line).stream()
                .map(why ->
                    new Unclear(line.span().where(), why, change(line), written(backend), false)))
        .filter(unclear -> !unclear.about().isEmpty());
  }

  private static Optional<String> doubt(Line line) {
    if (!line.word(0).equals("server")) {
      return Optional.of(line.word(0) + " uses custom server selection");
    } else if (line.conditional()) {
      return Optional.of("conditions (.if) are not evaluated");
    } else if (option(line, "track").isPresent()) {
      return Optional.of("it is not known which server a new one would track");
    }
    return Optional.of("the address is not HOST:PORT")
        .filter(_ -> !line.word(2).matches("[^$]+:[0-9]+"));
  }

  private static String change(Line line) {
    if (line.word(0).equals("use-server")) {
      return "delete it";
    }
    return "give each API server a plain line (server NAME ADDRESS:PORT OPTIONS)"
        + (line.conditional() ? ", outside of any .if" : "")
        + (has(line, "track") ? ", with check instead of track and its value" : "");
  }

  /// Whether its backends for the API lead to just these.
  public boolean leadsTo(Map<String, String> servers) {
    List<Section> ours = ofTheApi(servers);
    return !ours.isEmpty()
        && ours.stream()
            .allMatch(backend ->
                Set.copyOf(servers.values())
                    .equals(
                        Set.copyOf(lines(backend).map(line -> address(line, servers)).toList())));
  }

  public boolean isOfTheApi(Map<String, String> servers) {
    return !ofTheApi(servers).isEmpty();
  }

  /// Whether nobody else would miss it.
  public boolean isOnlyOfTheApi(Map<String, String> servers) {
    return isOfTheApi(servers) && backends().allMatch(backend -> hasAny(backend, servers));
  }

  /// Not a backend that leads to one API server on purpose. In a cluster of one control plane that
  /// shows only in the port.
  private List<Section> ofTheApi(Map<String, String> servers) {
    List<Section> all = backends().filter(backend -> hasAny(backend, servers)).toList();
    List<Section> ours =
        all.stream().filter(backend -> lines(backend).count() > 1 || isAsked(backend)).toList();
    return ours.isEmpty() ? all.stream().limit(1).toList() : ours;
  }

  private boolean singlesOut(Section backend) {
    List<String> own = written(backend);
    return own.size() == 1
        && !isAsked(backend)
        && backends()
            .map(HaproxyConfig::written)
            .anyMatch(all -> all.size() > 1 && port(all.getFirst()).equals(port(own.getFirst())));
  }

  private boolean isAsked(Section backend) {
    return binds(backend).anyMatch(bind -> ports.contains(port(bind.word(1))));
  }

  /// Where clients come to it, whatever they send.
  private Stream<Line> binds(Section backend) {
    return sections.stream()
        .filter(section ->
            section.head().equals(backend.head())
                || section
                    .named("default_backend", "use_backend")
                    .anyMatch(to -> to.words().size() == 2 && to.word(1).equals(backend.name())))
        .flatMap(section -> section.named("bind"));
  }

  /// The same with these servers. Whoever is there already keeps its line.
  ///
  /// @param known by whom the backends of the API are found: these, and those that were there
  public HaproxyConfig leadingTo(Map<String, String> servers, Map<String, String> known) {
    List<Edit> edits = new ArrayList<>();
    for (Section backend : ofTheApi(known)) {
      Map<String, String> missing = new TreeMap<>(servers);
      Set<String> names = new HashSet<>();
      for (Line line : lines(backend).toList()) {
        if (servers.containsValue(address(line, servers))) {
          missing.values().remove(address(line, servers));
          names.add(line.word(1));
        } else {
          edits.add(line.span().lines().becomes(""));
        }
      }
      Line model = model(backend);
      Span last = lines(backend).toList().getLast().span().lines();
      StringBuilder added = new StringBuilder();
      missing.forEach((node, address) -> {
        String name = node;
        while (!names.add(name)) {
          name += "_";
        }
        added.append(like(model, name, node, address)).append(last.lineEnd());
      });
      if (!added.isEmpty()) {
        String feed = last.text().endsWith("\n") ? "" : last.lineEnd();
        edits.add(last.part(last.end(), last.end()).becomes(feed + added));
      }
    }
    return new HaproxyConfig(Span.edited(texts, edits), ports);
  }

  /// Whose options a new server gets. Where one server works and the others stand by, it stands by.
  private static Line model(Section backend) {
    List<Line> usable = lines(backend).filter(line -> !isOff(line)).toList();
    List<Line> active = usable.stream().filter(line -> !has(line, "backup")).toList();
    return Stream.of(
            usable.stream().filter(line -> active.size() == 1 && has(line, "backup")),
            active.stream(),
            usable.stream(),
            lines(backend))
        .flatMap(lines -> lines)
        .findFirst()
        .orElseThrow();
  }

  /// Without what is the model's alone.
  private static String like(Line model, String name, String node, String address) {
    UnaryOperator<String> own =
        value ->
            value.equals(host(model.word(2)))
                ? host(address)
                : value.equals(model.word(1)) ? node : value;
    StringBuilder text =
        new StringBuilder(model.span().before() + "server " + name + " " + address);
    int at = 3;
    while (at < model.words().size()) {
      String option = model.word(at);
      String value = model.word(at + 1);
      Optional<String> other =
          switch (option) {
            case "id", "guid" -> Optional.of("");
            case "weight" -> Optional.of("").filter(_ -> value.equals("0"));
            case "cookie" -> Optional.of(" cookie " + name);
            case "addr", "agent-addr", "verifyhost", "check-sni" ->
                Optional.of(" " + option + " " + own.apply(value))
                    .filter(_ -> !own.apply(value).equals(value));
            default -> Optional.empty();
          };
      text.append(
          other.orElse(option.equals("disabled") ? "" : " " + model.spans().get(at).text()));
      at += other.isPresent() ? 2 : 1;
    }
    return text.toString();
  }

  /// The same as another host has it.
  ///
  /// @param own gives a line with an address of this host that host's address
  public HaproxyConfig ofAnother(UnaryOperator<String> own) {
    return new HaproxyConfig(
        Span.edited(
            texts,
            sections.stream()
                .flatMap(section -> section.named("bind", "source", "stats"))
                .filter(line -> !line.word(0).equals("stats") || line.word(1).equals("socket"))
                .map(line -> line.span().becomes(own.apply(line.span().text())))
                .toList()),
        ports);
  }

  /// Where a client on its own host comes to all these servers in turn, and sees their
  /// certificates: host:port. A virtual address is no such place, for another host may have it now.
  public Optional<String> dealsOutAt(Map<String, String> servers) {
    return ofTheApi(servers).stream()
        .filter(this::dealsOut)
        .flatMap(this::binds)
        .filter(bind -> !bind.words().contains("ssl") && !bind.words().contains("accept-proxy"))
        .flatMap(bind -> Stream.of(bind.word(1).split(",")))
        .map(bind -> bind.replaceFirst("^ipv[46]@", ""))
        .filter(bind -> bind.contains(":") && port(bind).matches("[0-9]{1,5}"))
        .map(bind -> ANYWHERE.contains(host(bind)) ? "127.0.0.1:" + port(bind) : bind)
        .filter(bind -> bind.startsWith("127."))
        .findFirst();
  }

  private boolean dealsOut(Section backend) {
    Section all =
        new Section(
            backend.head(),
            Stream.concat(
                    sections.stream()
                        .filter(section -> section.kind().equals("defaults"))
                        .flatMap(section -> section.lines().stream()),
                    backend.lines().stream())
                .toList());
    return all.named("balance").allMatch(line -> IN_TURN.contains(line.word(1)))
        && all.named("stick").findAny().isEmpty()
        && all.named("server", "default-server")
            .noneMatch(line -> isOff(line) || has(line, "backup"))
        && lines(backend).map(line -> option(line, "weight")).distinct().count() == 1;
  }

  private Stream<Section> backends() {
    return sections.stream()
        .filter(section -> section.kind().equals("backend") || section.kind().equals("listen"))
        .filter(section -> section.named("server", "server-template").findAny().isPresent());
  }

  private static Stream<Line> lines(Section backend) {
    return backend.named("server");
  }

  private static boolean hasAny(Section backend, Map<String, String> servers) {
    return lines(backend).anyMatch(line -> servers.containsValue(address(line, servers)));
  }

  private static List<String> written(Section backend) {
    return lines(backend).map(HaproxyConfig::written).toList();
  }

  /// An IPv6 address needs no brackets here.
  private static String written(Line server) {
    return server
        .word(2)
        .replaceFirst("^ipv[46]@", "")
        .replaceFirst("^([0-9A-Fa-f:]*:[0-9A-Fa-f]*):([0-9]+)$", "[$1]:$2");
  }

  /// A server may be written by the name of its node.
  private static String address(Line server, Map<String, String> servers) {
    String written = written(server);
    String named = servers.get(host(written));
    return named != null && port(named).equals(port(written)) ? named : written;
  }

  private static boolean isOff(Line server) {
    return has(server, "disabled") || option(server, "weight").equals(Optional.of("0"));
  }

  /// A server may be called `backup`.
  private static boolean has(Line server, String option) {
    return option(server, option).isPresent();
  }

  /// The word after it, empty at the end of the line.
  private static Optional<String> option(Line server, String option) {
    int at = server.words().lastIndexOf(option);
    return at < (server.word(0).equals("server") ? 3 : 1)
        ? Optional.empty()
        : Optional.of(server.word(at + 1));
  }

  private static String host(String hostPort) {
    return hostPort.substring(0, Math.max(0, hostPort.lastIndexOf(':')));
  }

  private static String port(String hostPort) {
    return hostPort.substring(hostPort.lastIndexOf(':') + 1);
  }
}

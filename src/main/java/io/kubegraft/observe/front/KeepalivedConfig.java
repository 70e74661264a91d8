package io.kubegraft.observe.front;

import io.kubegraft.cluster.controlplane.ApiFront.Unclear;
import io.kubegraft.cluster.controlplane.ApiFront.Vrrp;
import io.kubegraft.observe.front.KeepalivedSyntax.Doubt;
import io.kubegraft.observe.front.KeepalivedSyntax.Node;
import io.kubegraft.observe.front.Span.Edit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What keepalived's files say, and the same files changed. An instance is found by its virtual
/// addresses. Every byte that a change is not about stays.
public final class KeepalivedConfig {
  public static final String PATH = "/etc/keepalived/keepalived.conf";

  private static final String PEERS = "unicast_peer";
  private static final String[] VIRTUAL = {"virtual_ipaddress", "virtual_ipaddress_excluded"};
  private static final String[] SOURCE = {"unicast_src_ip", "mcast_src_ip"};

  /// Statements and blocks in which a host's name or address does not mean "this host".
  private static final Set<String> OF_ALL_HOSTS =
      Set.of(PEERS, "authentication", "smtp_server", "virtual_server", "virtual_server_group");

  private static final Pattern CALLS =
      Pattern.compile(
          "(startup_|shutdown_|\\w*notify_fifo_)?script|misc_path|quorum_(up|down)"
              + "|notify(_(backup|deleted|down|fault|master\\w*|stop|up))?");

  private static final Pattern ADDRESS =
      Pattern.compile("([0-9]++\\.){3}[0-9]++|(\\p{XDigit}*+:){2,8}\\p{XDigit}*+");

  /// A variable that may be a part of an address.
  private static final Pattern PIECE =
      Pattern.compile("[.:}]\\p{XDigit}*+\\$|\\$\\{[^}\n]*+}\\p{XDigit}*+[.:]");

  private final KeepalivedSyntax syntax;

  /// @param matching the files of an absolute pattern, their texts by path
  public KeepalivedConfig(
      String path, String text, Function<String, Map<String, String>> matching) {
    this.syntax = new KeepalivedSyntax(path, text, matching);
  }

  /// By path, the main file first.
  public Map<String, String> texts() {
    return Collections.unmodifiableMap(syntax.texts);
  }

  /// @param links the host's addresses, for instances that name only their interface
  public List<Vrrp> instances(List<HostAddress> links) {
    List<String> virtual = nodes().flatMap(node -> addresses(node).stream()).toList();
    List<HostAddress> own =
        links.stream().filter(link -> !HostAddress.isAmong(link.address(), virtual)).toList();
    return nodes()
        .map(node ->
            new Vrrp(
                node.word(1),
                groups()
                    .filter(group -> members(group).contains(node.word(1)))
                    .map(group -> group.word(1))
                    .findFirst(),
                addresses(node),
                node.named(PEERS)
                    .findAny()
                    .map(_ -> node.listed(PEERS).map(peer -> peer.word(0)).toList()),
                value(node, SOURCE).or(() -> onItsLink(node, own))))
        .toList();
  }

  private static Optional<String> onItsLink(Node instance, List<HostAddress> own) {
    boolean six = addresses(instance).stream().findFirst().orElse("").contains(":");
    return own.stream()
        .filter(it -> value(instance, "interface").equals(Optional.of(it.link())))
        .map(HostAddress::address)
        .filter(address -> address.contains(":") == six)
        .findFirst();
  }

  /// Whether an instance has one of these addresses.
  public boolean has(Collection<String> addresses) {
    return nodes().anyMatch(having(addresses));
  }

  /// Whether an instance has other addresses, and none of these.
  public boolean hasOtherThan(Collection<String> addresses) {
    return nodes().filter(having(addresses).negate()).anyMatch(it -> !addresses(it).isEmpty());
  }

  /// The interface on which the instance of these addresses speaks.
  public Optional<String> link(Collection<String> addresses) {
    return nodes().filter(having(addresses)).findFirst().flatMap(it -> value(it, "interface"));
  }

  /// The seconds between two messages of the instances of these addresses, rounded up.
  public int interval(Collection<String> addresses) {
    return nodes()
        .filter(having(addresses))
        .flatMap(it -> value(it, "advert_int").stream())
        .filter(seconds -> seconds.matches("[1-9][0-9]{0,2}(\\.[0-9]*)?"))
        .mapToInt(seconds -> (int) Math.ceil(Double.parseDouble(seconds)))
        .max()
        .orElse(1);
  }

  /// host:port
  public List<String> realServers() {
    return syntax
        .root
        .named("virtual_server")
        .flatMap(server -> server.named("real_server"))
        .map(real ->
            (real.word(1).contains(":") ? "[" + real.word(1) + "]" : real.word(1))
                + ":"
                + real.word(2))
        .toList();
  }

  /// The command lines that it runs, each as its words.
  public List<List<String>> commands() {
    return syntax
        .root
        .below()
        .filter(node -> CALLS.matcher(node.word(0)).matches())
        .map(node ->
            Stream.of(node.span.text().split("[\\s\"';&|()]+"))
                .skip(1)
                .filter(word -> !word.isEmpty())
                .toList())
        .filter(words -> !words.isEmpty())
        .toList();
  }

  /// What of it may concern the instances of these addresses.
  public List<Unclear> unclear(Collection<String> addresses) {
    return unclear().stream()
        .filter(it ->
            it.about().isEmpty()
                || it.about().stream().anyMatch(own -> HostAddress.isAmong(own, addresses)))
        .toList();
  }

  public List<Unclear> unclear() {
    List<Unclear> all = new ArrayList<>();
    for (Doubt it : syntax.doubts) {
      all.add(
          new Unclear(it.span().where(), it.why(), it.change(), about(it), it.staysInItsLine()));
    }
    String main = syntax.texts.keySet().iterator().next();
    for (Node instance : nodes().filter(it -> !addresses(it).isEmpty()).toList()) {
      List<String> about = addresses(instance);
      if (!main.endsWith(PATH)) {
        all.add(
            new Unclear(
                main + ":1",
                "keepalived is started with this file, which a new host's would not read",
                "move it to "
                    + PATH
                    + ", with the files that it includes by relative paths, and start keepalived without -f",
                about,
                false));
      }
      syntax
          .root
          .listed("global_defs")
          .filter(it -> it.word(0).matches("state_dump_file|data_use_instance"))
          .forEach(it ->
              all.add(
                  new Unclear(
                      it.span.where(),
                      "keepalived's state, which verifies a change, is read only from keepalived.data",
                      "remove " + it.word(0) + ", and reload keepalived",
                      about,
                      true)));
      List<String> paths =
          Stream.concat(Stream.of(instance), instance.below()).map(it -> it.span.path()).toList();
      syntax.includes.forEach((pattern, files) -> {
        if (pattern.endsWith("*") && !Collections.disjoint(files, paths)) {
          all.add(
              new Unclear(
                  instance.span.where(),
                  "`include " + pattern + "` would also read the backup copy of a changed file",
                  "make the file name and that pattern end in .conf",
                  about,
                  false));
        }
      });
    }
    return all;
  }

  /// A condition in an instance is about that one. Anything else may be about any address that the
  /// files name, and about any at all if they may put one together, or were not all read.
  private List<String> about(Doubt doubt) {
    if (doubt.staysInItsLine() && doubt.span().text().startsWith("@")) {
      Optional<Node> instance = nodes().filter(doubt.within()::contains).findFirst();
      if (instance.isPresent()) {
        return addresses(instance.get());
      }
    }
    if (syntax.doubts.stream().anyMatch(it -> it.span().text().contains("include"))
        || syntax.texts.values().stream().anyMatch(text -> PIECE.matcher(text).find())) {
      return List.of();
    }
    return Stream.concat(
            syntax.root.below().map(it -> it.span), syntax.doubts.stream().map(Doubt::span))
        .flatMap(span -> ADDRESS.matcher(span.text()).results())
        .map(MatchResult::group)
        .distinct()
        .toList();
  }

  /// What can't be proved where keepalived has version 1.
  List<Unclear> unclearInVersionOne() {
    return nodes()
        .filter(it -> !addresses(it).isEmpty())
        .flatMap(it ->
            it.named(PEERS)
                .map(peers ->
                    new Unclear(
                        peers.span.where(),
                        "keepalived 1 does not report which peers it has loaded",
                        "upgrade to keepalived 2 or newer",
                        addresses(it),
                        true)))
        .toList();
  }

  /// The same, in which the instance of these addresses lists these peers and not those. Other
  /// peers stay. So does the last one of an instance that would stop without any.
  public KeepalivedConfig withPeers(
      Collection<String> addresses, Collection<String> present, Collection<String> gone) {
    List<Edit> edits = new ArrayList<>();
    for (Node instance : nodes().filter(having(addresses)).toList()) {
      List<Node> listed = instance.listed(PEERS).toList();
      List<String> there = listed.stream().map(peer -> peer.word(0)).toList();
      List<Node> going =
          listed.stream().filter(peer -> HostAddress.isAmong(peer.word(0), gone)).toList();
      boolean needsOne =
          instance.named("unicast_fault_no_peer").findAny().isPresent()
              || value(instance, "interface").isEmpty();
      going.stream()
          .skip(needsOne && present.isEmpty() && going.size() == listed.size() ? 1 : 0)
          .forEach(peer -> edits.add(removed(peer)));
      List<String> missing =
          present.stream().filter(peer -> !HostAddress.isAmong(peer, there)).toList();
      instance.named(PEERS).findFirst().stream()
          .flatMap(list -> list.close.map(close -> added(list, close, missing)).stream())
          .forEach(edits::add);
    }
    return with(edits);
  }

  /// keepalived takes one peer from a line.
  private static Edit added(Node list, Span close, List<String> peers) {
    String indent =
        list.children.stream()
            .map(peer -> peer.span.before())
            .filter(String::isBlank)
            .findFirst()
            .orElse("        ");
    boolean ownLine = close.before().isBlank();
    StringBuilder text = new StringBuilder();
    for (String peer : peers) {
      text.append(
          ownLine ? indent + peer + close.lineEnd() : close.lineEnd() + indent + peer + " ");
    }
    int at = ownLine ? close.lines().start() : close.start();
    return close.part(at, at).becomes(text.toString());
  }

  /// The same without the instances of these addresses.
  public KeepalivedConfig without(Collection<String> addresses) {
    return with(dropped(having(addresses)).map(KeepalivedConfig::removed).toList());
  }

  /// The same with no other instances than those of these addresses, and without the addresses and
  /// routes that are this host's for good.
  public KeepalivedConfig only(Collection<String> addresses) {
    return with(
        Stream.concat(
                dropped(having(addresses).negate()),
                syntax.root.named("static_ipaddress", "static_routes", "static_rules"))
            .map(KeepalivedConfig::removed)
            .toList());
  }

  /// These instances, their groups, and the virtual servers at their addresses.
  private Stream<Node> dropped(Predicate<Node> which) {
    List<Node> instances = nodes().filter(which).toList();
    List<String> names = instances.stream().map(node -> node.word(1)).toList();
    List<String> addresses = instances.stream().flatMap(node -> addresses(node).stream()).toList();
    return Stream.of(
            instances.stream(),
            groups().filter(group -> names.containsAll(members(group))),
            syntax
                .root
                .named("virtual_server")
                .filter(server -> HostAddress.isAmong(server.word(1), addresses)))
        .flatMap(nodes -> nodes);
  }

  /// The same as another host has it: a backup with a lower priority, so that the addresses stay
  /// where they are.
  ///
  /// @param own gives a statement that host's name, address and interfaces
  /// @param source gives that host's address for one that this host speaks from
  public KeepalivedConfig ofAnother(UnaryOperator<String> own, UnaryOperator<String> source) {
    List<Edit> edits = new ArrayList<>();
    ofAnother(syntax.root, own, source, edits);
    return with(edits);
  }

  private static void ofAnother(
      Node block, UnaryOperator<String> own, UnaryOperator<String> source, List<Edit> edits) {
    for (Node node : block.children) {
      if (OF_ALL_HOSTS.contains(node.word(0))) {
        continue;
      }
      String text = node.span.text();
      String value = node.word(1);
      edits.add(
          node.span.becomes(
              switch (block.word(0).equals("vrrp_instance") ? node.word(0) : "") {
                case "state" -> text.replace("MASTER", "BACKUP");
                case "priority" ->
                    value.matches("[0-9]{1,3}")
                        ? text.replace(value, "" + Math.max(1, Integer.parseInt(value) - 1))
                        : text;
                case "unicast_src_ip", "mcast_src_ip" -> text.replace(value, source.apply(value));
                default -> own.apply(text);
              }));
      ofAnother(node, own, source, edits);
    }
  }

  /// With its lines, if nothing else is in them.
  private static Edit removed(Node node) {
    Span whole = node.span.part(node.span.start(), node.close.orElse(node.span).end());
    String after = whole.file().substring(whole.end(), whole.lines().end());
    return (whole.before().isBlank() && after.matches("(?s)\\s*([#!].*)?") ? whole.lines() : whole)
        .becomes("");
  }

  private KeepalivedConfig with(List<Edit> edits) {
    Map<String, String> texts = Span.edited(syntax.texts, edits);
    Map.Entry<String, String> main = texts.entrySet().iterator().next();
    return new KeepalivedConfig(
        main.getKey(),
        main.getValue(),
        pattern -> {
          Map<String, String> files = new LinkedHashMap<>();
          syntax
              .includes
              .getOrDefault(pattern, List.of())
              .forEach(path -> files.put(path, texts.getOrDefault(path, "")));
          return files;
        });
  }

  private Stream<Node> nodes() {
    return syntax.root.named("vrrp_instance");
  }

  private Stream<Node> groups() {
    return syntax.root.named("vrrp_sync_group");
  }

  private static List<String> members(Node group) {
    return group.listed("group").flatMap(line -> line.words.stream()).toList();
  }

  private static Predicate<Node> having(Collection<String> addresses) {
    return node -> addresses(node).stream().anyMatch(it -> HostAddress.isAmong(it, addresses));
  }

  private static List<String> addresses(Node instance) {
    return instance.listed(VIRTUAL).map(line -> line.word(0).replaceFirst("/.*", "")).toList();
  }

  /// The last one counts.
  private static Optional<String> value(Node block, String... keywords) {
    return block.named(keywords).map(node -> node.word(1)).reduce((_, last) -> last);
  }
}

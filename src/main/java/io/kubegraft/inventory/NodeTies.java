package io.kubegraft.inventory;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Which host of an inventory is which node. A node is tied to one host at most, by the strongest
/// evidence: its name, an address, its name with or without a domain, and last the host's own word.
/// What fits two hosts or two nodes is no evidence.
public final class NodeTies {
  private static final String NODE_NAME = "kube_override_hostname";

  private final Inventory inventory;
  private final List<LiveNode> nodes;
  private final Map<String, List<LiveNode>> byAddress = new HashMap<>();
  private final Map<String, LiveNode> tied = new LinkedHashMap<>();
  private final Map<String, LiveNode> free = new HashMap<>();
  private final Set<String> asked = new HashSet<>();

  /// Logs in to hosts.
  public interface Asking {
    /// The name of each one's node, by host; without those that are none, or don't answer.
    Map<String, String> nodesOf(List<String> hosts);
  }

  private NodeTies(Inventory inventory, List<LiveNode> nodes) {
    this.inventory = inventory;
    this.nodes = nodes;
    for (LiveNode node : nodes) {
      free.put(node.name(), node);
      Stream.concat(Stream.of(node.name()), node.addresses().stream())
          .flatMap(address -> comparable(address).stream())
          .distinct()
          .forEach(address -> byAddress.computeIfAbsent(address, _ -> new ArrayList<>()).add(node));
    }
  }

  /// For groups with names of their own. Hosts are asked only while a node has no host: first those
  /// that seem to belong to the cluster, and all others only if no worker was found.
  static Map<String, LiveNode> of(Inventory inventory, List<LiveNode> nodes, Asking asking) {
    NodeTies ties = new NodeTies(inventory, nodes);
    ties.tie(ties::named);
    ties.tie(ties::addressed);
    ties.tie(ties::namedButForDomain);
    ties.ask(asking, ties.nearTheCluster());
    if (ties.tied.values().stream().allMatch(LiveNode::controlPlane)) {
      ties.ask(asking, _ -> true);
    }
    return ties.tied;
  }

  /// The same inventory with the names of its hosts' nodes, for Kubespray's groups. There a host of
  /// another name is a new one, even at a node's address; only its own word shows that it isn't.
  public static Inventory withNodeNames(Inventory inventory, List<LiveNode> nodes, Asking asking) {
    NodeTies ties = new NodeTies(inventory, nodes);
    Predicate<String> hasRole = host -> !inventory.roles(host).isEmpty();
    ties.tie(host -> hasRole.test(host) ? ties.node(ties.nodeName(host)) : List.of());
    ties.ask(asking, hasRole);
    return inventory.with(Map.of(), names(inventory, ties.tied, LiveNode::name));
  }

  /// Whether the inventory itself gives the host one of these names or addresses.
  static boolean isAt(Inventory inventory, String host, Collection<String> addresses) {
    List<String> wanted = addresses.stream().flatMap(it -> comparable(it).stream()).toList();
    return Stream.concat(
            Stream.of(host), new NodeTies(inventory, List.of()).addresses(host).stream())
        .flatMap(it -> comparable(it).stream())
        .anyMatch(wanted::contains);
  }

  /// As variables of the hosts.
  static <T> Map<String, Map<String, Located>> names(
      Inventory inventory, Map<String, T> hosts, Function<T, String> name) {
    Map<String, Map<String, Located>> names = new LinkedHashMap<>();
    hosts.forEach((host, of) ->
        names.put(host, Map.of(NODE_NAME, new Located(name.apply(of), inventory.origin(host)))));
    return names;
  }

  private void tie(Function<String, List<LiveNode>> evidence) {
    Map<String, List<String>> claims = new LinkedHashMap<>();
    for (String host : untied()) {
      List<LiveNode> found = evidence.apply(host);
      if (found.size() == 1) {
        claims.computeIfAbsent(found.getFirst().name(), _ -> new ArrayList<>()).add(host);
      }
    }
    claims.forEach((node, hosts) -> {
      if (hosts.size() == 1) {
        tie(hosts.getFirst(), node);
      }
    });
  }

  private void tie(String host, String node) {
    Optional.ofNullable(free.remove(node)).ifPresent(it -> tied.put(host, it));
  }

  /// A worker that calls itself a control plane would get what control planes get. So that is
  /// believed only of those through which the cluster would be read, too.
  private void ask(Asking asking, Predicate<String> whom) {
    List<String> hosts = untied().stream().filter(whom).filter(it -> !asked.contains(it)).toList();
    if (free.isEmpty() || hosts.isEmpty()) {
      return;
    }
    asked.addAll(hosts);
    Map<String, String> answers = asking.nodesOf(hosts);
    List<String> trusted = LiveRoles.likely(inventory);
    // Of one machine that is listed twice, the entry among the cluster's groups counts.
    Stream.concat(hosts.stream().filter(this::isSuggested), hosts.stream())
        .distinct()
        .forEach(host ->
            node(answers.getOrDefault(host, "")).stream()
                .filter(node -> !node.controlPlane() || trusted.contains(host))
                .forEach(node -> tie(host, node.name())));
  }

  private Predicate<String> nearTheCluster() {
    Set<String> groups =
        tied.keySet().stream()
            .flatMap(host -> inventory.groupsOf(host).stream())
            .collect(Collectors.toSet());
    List<String> likely = LiveRoles.likely(inventory);
    return host ->
        isSuggested(host)
            || likely.contains(host)
            || !addressed(host).isEmpty()
            || inventory.groupsOf(host).stream().anyMatch(groups::contains);
  }

  private boolean isSuggested(String host) {
    return LiveRoles.seemsOfTheCluster(inventory, host);
  }

  private List<String> untied() {
    return inventory.hosts().stream().filter(host -> !tied.containsKey(host)).toList();
  }

  private List<LiveNode> node(String name) {
    return Optional.ofNullable(free.get(name)).stream().toList();
  }

  private String nodeName(String host) {
    return text(host, NODE_NAME).orElse(host);
  }

  /// Not where the name is one node's and the address another's: steps run at the address.
  private List<LiveNode> named(String host) {
    List<LiveNode> there = at(addresses(host));
    return node(nodeName(host)).stream()
        .filter(
            node -> there.isEmpty() || there.contains(node) || text(host, NODE_NAME).isPresent())
        .toList();
  }

  private List<LiveNode> addressed(String host) {
    List<String> addresses = addresses(host);
    List<LiveNode> there = at(addresses);
    return there.isEmpty() ? at(List.of(host)) : there;
  }

  private List<LiveNode> namedButForDomain(String host) {
    List<String> names =
        Stream.concat(Stream.of(host), connectAddress(host).stream())
            .filter(name -> !Address.isIpv4(name))
            .flatMap(name -> comparable(name).stream())
            .toList();
    Optional<String> ip = text(host, "ip");
    return nodes.stream()
        .filter(node ->
            names.stream()
                .anyMatch(name -> isShortOf(name, node.name()) || isShortOf(node.name(), name)))
        .filter(node -> ip.isEmpty() || at(List.of(ip.get())).contains(node))
        .toList();
  }

  private static boolean isShortOf(String name, String full) {
    return full.startsWith(name) && full.startsWith(".", name.length());
  }

  private List<LiveNode> at(Collection<String> addresses) {
    return addresses.stream()
        .flatMap(address -> comparable(address).stream())
        .flatMap(address -> byAddress.getOrDefault(address, List.of()).stream())
        .distinct()
        .toList();
  }

  private List<String> addresses(String host) {
    return Stream.concat(
            connectAddress(host).stream(),
            Stream.of("ip", "ip6", "access_ip").flatMap(name -> text(host, name).stream()))
        .toList();
  }

  private Optional<String> connectAddress(String host) {
    return InventoryException.unlessThrown(() -> LoginVariable.ADDRESS.of(inventory, host));
  }

  private Optional<String> text(String host, String name) {
    return InventoryException.unlessThrown(() -> inventory.string(host, name))
        .map(String::strip)
        .filter(value -> !value.isEmpty());
  }

  /// In one spelling; empty for what every machine calls itself. Nothing is looked up.
  private static Optional<String> comparable(String address) {
    String lower = address.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
    if (!Address.isIpv4(lower) && !Address.isIpv6(lower)) {
      return Optional.of(lower).filter(name -> !name.matches("localhost(\\..*)?"));
    }
    try {
      return Optional.of(InetAddress.ofLiteral(lower).getHostAddress())
          .filter(literal -> !literal.matches("127\\..*|(0:){7}1"));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}

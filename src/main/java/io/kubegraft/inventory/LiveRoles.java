package io.kubegraft.inventory;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Roles for inventories whose groups have names of their own: a group means what its hosts are in
/// the live cluster. Groups with Kubespray's names mean what they always mean.
///
/// 1. A host that is a node is what that node is.
/// 2. A group whose nodes are all control planes, or all workers, gives new hosts that role. One
///    with both, or with none, says nothing.
/// 3. A new host of which two groups say different things gets no role.
public final class LiveRoles {
  /// How people call the groups and hosts of control planes, to ask those first.
  private static final Pattern LIKELY =
      Pattern.compile("master|control|server|(^|[^a-z])cp([^a-z]|$)");

  /// Variable of a widely used role of Ansible's: `control_plane` or `node`.
  private static final String VARIABLE = "kubernetes_role";

  private LiveRoles() {}

  /// A node of the cluster.
  ///
  /// @param workloads whether it runs those of users
  /// @param etcd whether a member of etcd runs there as a service of the host
  public record Live(
      String name,
      Collection<String> addresses,
      boolean controlPlane,
      boolean workloads,
      boolean etcd) {
    private Set<Role> roles() {
      Set<Role> roles = EnumSet.noneOf(Role.class);
      if (controlPlane) {
        roles.add(Role.CONTROL_PLANE);
      }
      if (workloads || !controlPlane) {
        roles.add(Role.WORKER);
      }
      if (etcd) {
        roles.add(Role.ETCD);
      }
      return roles;
    }
  }

  /// Whether the inventory itself doesn't say who is a worker, and doesn't seem to mean to. One
  /// that does, and has no control planes, lacks them by mistake.
  public static boolean areNeeded(Inventory inventory) {
    List<String> kubesprays = List.of(KubesprayGroups.CONTROL_PLANE, KubesprayGroups.NODE);
    Set<String> groups = Set.copyOf(inventory.withKubesprayGroups().groups());
    return !groups.contains(KubesprayGroups.NODE)
        && groups.stream()
            .filter(group -> !kubesprays.contains(group))
            .noneMatch(group -> ClosestWord.to(group, kubesprays).isPresent());
  }

  /// Hosts to look for the cluster on: those that seem to be control planes, or all.
  public static List<String> likely(Inventory inventory) {
    List<String> known = inventory.withKubesprayGroups().hostsOf(KubesprayGroups.CONTROL_PLANE);
    if (!known.isEmpty()) {
      return known;
    }
    List<String> likely =
        inventory.hosts().stream()
            .filter(host ->
                Stream.concat(Stream.of(host), inventory.groupsOf(host).stream())
                    .anyMatch(name -> LIKELY.matcher(name.toLowerCase(Locale.ROOT)).find()))
            .toList();
    return likely.isEmpty() ? inventory.hosts() : likely;
  }

  /// What can be said of the inventory while no API server answers: who seems to be a control plane
  /// is one.
  public static Inventory unseen(Inventory inventory) {
    return inventory.with(Map.of(KubesprayGroups.CONTROL_PLANE, likely(inventory)), Map.of());
  }

  /// @param inventory the same with Kubespray's groups
  /// @param meanings what each group was taken for, in words
  public record Told(Inventory inventory, List<String> meanings) {
    /// Nobody is advised to add a group `kube_node`: all other groups would lose their meaning.
    public ClusterSpec spec() {
      String advice =
          "a new node needs the host variable %1$s=node or %1$s=control_plane".formatted(VARIABLE);
      return new ClusterSpecReader(inventory.withKubesprayGroups(), Optional.of(advice)).read();
    }
  }

  public static Told of(Inventory inventory, List<Live> nodes) {
    Map<String, Live> live = new LinkedHashMap<>();
    for (String host : inventory.hosts()) {
      node(inventory, host, nodes).ifPresent(node -> live.put(host, node));
    }
    Map<String, Set<Role>> groups = new TreeMap<>();
    for (String group : inventory.groups()) {
      Set<Set<Role>> found =
          inventory.hostsOf(group).stream()
              .flatMap(host -> Optional.ofNullable(live.get(host)).stream())
              .map(Live::roles)
              .collect(Collectors.toSet());
      if (!group.equals(Topology.ALL) && found.size() == 1) {
        groups.put(group, found.iterator().next());
      }
    }
    Map<String, List<String>> members = new LinkedHashMap<>();
    Map<String, Map<String, Located>> names = new LinkedHashMap<>();
    for (String host : inventory.hosts()) {
      Set<Role> roles =
          Optional.ofNullable(live.get(host))
              .map(Live::roles)
              .orElseGet(() -> ofNewcomer(inventory, host, groups));
      roles.forEach(role -> members.computeIfAbsent(group(role), _ -> new ArrayList<>()).add(host));
      Optional.ofNullable(live.get(host))
          .filter(node -> !node.name().equals(host))
          .ifPresent(node ->
              names.put(
                  host,
                  Map.of(
                      "kube_override_hostname", new Located(node.name(), inventory.origin(host)))));
    }
    return new Told(inventory.with(members, names), inWords(groups));
  }

  /// By its name or an address.
  private static Optional<Live> node(Inventory inventory, String host, List<Live> nodes) {
    List<String> known =
        Stream.concat(
                Stream.of(host),
                Stream.of("kube_override_hostname", "ansible_host", "ip")
                    .flatMap(name -> readable(() -> inventory.string(host, name)).stream()))
            .toList();
    return nodes.stream()
        .filter(node ->
            known.contains(node.name()) || node.addresses().stream().anyMatch(known::contains))
        .findFirst();
  }

  private static Set<Role> ofNewcomer(
      Inventory inventory, String host, Map<String, Set<Role>> groups) {
    Set<Role> own = inventory.roles(host);
    if (own.contains(Role.CONTROL_PLANE) || own.contains(Role.WORKER)) {
      return Set.of();
    }
    Optional<String> said = readable(() -> inventory.string(host, VARIABLE));
    if (said.isPresent()) {
      return switch (said.get()) {
        case "control_plane", "master" -> Set.of(Role.CONTROL_PLANE);
        case "node", "worker" -> Set.of(Role.WORKER);
        default -> Set.of();
      };
    }
    Set<Set<Role>> found =
        inventory.groupsOf(host).stream()
            .filter(group -> !group.equals(Topology.UNGROUPED))
            .flatMap(group -> Optional.ofNullable(groups.get(group)).stream())
            .collect(Collectors.toSet());
    return found.size() == 1 ? found.iterator().next() : Set.of();
  }

  private static String group(Role role) {
    return switch (role) {
      case CONTROL_PLANE -> KubesprayGroups.CONTROL_PLANE;
      case WORKER -> KubesprayGroups.NODE;
      case ETCD -> KubesprayGroups.ETCD;
    };
  }

  private static List<String> inWords(Map<String, Set<Role>> groups) {
    return groups.entrySet().stream()
        .filter(group ->
            !group.getKey().equals(Topology.UNGROUPED)
                && Stream.of(Role.values()).noneMatch(role -> group(role).equals(group.getKey())))
        .map(group ->
            "group "
                + group.getKey()
                + ": "
                + (group.getValue().contains(Role.CONTROL_PLANE) ? "control planes" : "workers"))
        .toList();
  }

  /// What can't be read says nothing of who a host is.
  private static Optional<String> readable(Supplier<Optional<String>> value) {
    try {
      return value.get();
    } catch (InventoryException e) {
      return Optional.empty();
    }
  }
}

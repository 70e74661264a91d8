package io.kubegraft.inventory;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Roles for inventories whose groups have names of their own. A host that is a node ([NodeTies])
/// is what that node is. A new host has the role that Kubespray's groups give it, or a variable, or
/// its other groups ([GroupRoles]).
public final class LiveRoles {
  /// Variable of a widely used role of Ansible's: `control_plane` or `node`.
  private static final String VARIABLE = "kubernetes_role";

  private static final Optional<Role> CONTROL_PLANE = Optional.of(Role.CONTROL_PLANE);

  private LiveRoles() {}

  /// Whether the inventory itself doesn't say who is a worker. One that does, and has no control
  /// planes, lacks them by mistake.
  public static boolean areNeeded(Inventory inventory) {
    return !inventory.withKubesprayGroups().groups().contains(KubesprayGroups.NODE);
  }

  /// The hosts of groups that are plainly named for control planes; Kubespray's if it has any.
  public static List<String> declared(Inventory inventory) {
    List<String> known = inventory.withKubesprayGroups().hostsOf(KubesprayGroups.CONTROL_PLANE);
    return !known.isEmpty()
        ? known
        : inventory.groups().stream()
            .filter(group -> RoleWords.plainly(group).equals(CONTROL_PLANE))
            .flatMap(group -> inventory.hostsOf(group).stream())
            .distinct()
            .toList();
  }

  /// Hosts to look for the cluster on: those that seem to be control planes, or all.
  public static List<String> likely(Inventory inventory) {
    List<String> known = inventory.withKubesprayGroups().hostsOf(KubesprayGroups.CONTROL_PLANE);
    if (!known.isEmpty()) {
      return known;
    }
    List<String> hosts =
        inventory.hosts().stream().filter(host -> !isDesk(inventory, host)).toList();
    Predicate<String> called =
        host ->
            said(inventory, host).equals(CONTROL_PLANE)
                || names(inventory, host).map(RoleWords::among).anyMatch(CONTROL_PLANE::equals);
    Predicate<String> server =
        host -> names(inventory, host).anyMatch(name -> name.matches("(?i).*server.*"));
    Predicate<String> ofKubernetes =
        host -> names(inventory, host).anyMatch(RoleWords::namesKubernetes);
    Predicate<String> plainly =
        host -> names(inventory, host).map(RoleWords::plainly).anyMatch(CONTROL_PLANE::equals);
    Predicate<String> worker =
        host ->
            names(inventory, host).map(RoleWords::among).anyMatch(Optional.of(Role.WORKER)::equals);
    // All that is called so may be of something else, as `db_master` is.
    boolean sure = hosts.stream().anyMatch(called.and(plainly.or(ofKubernetes)));
    List<String> likely =
        hosts.stream()
            .filter(sure ? called : called.or(ofKubernetes.or(server).and(worker.negate())))
            .toList();
    return likely.isEmpty() ? inventory.hosts() : likely;
  }

  /// The operator's own machine, which is often in a group `control`.
  private static boolean isDesk(Inventory inventory, String host) {
    boolean calledSo =
        host.equals("localhost")
            || names(inventory, host)
                .filter(name -> RoleWords.among(name).equals(CONTROL_PLANE))
                .allMatch(RoleWords::mayBeOfAnsible);
    return calledSo
        && said(inventory, host).isEmpty()
        && InventoryException.unlessThrown(() -> LoginVariable.CONNECTION.of(inventory, host))
            .equals(Optional.of("local"));
  }

  /// Hosts that may be nodes, while no API server can tell.
  public static List<String> possible(Inventory inventory) {
    Set<String> planes = Set.copyOf(likely(inventory));
    return inventory.hosts().stream()
        .filter(host -> planes.contains(host) || seemsOfTheCluster(inventory, host))
        .toList();
  }

  /// As far as can be told without the cluster.
  static boolean seemsOfTheCluster(Inventory inventory, String host) {
    return !inventory.roles(host).isEmpty()
        || said(inventory, host).isPresent()
        || inventory.groupsOf(host).stream().anyMatch(RoleWords::suggestsCluster);
  }

  private static Stream<String> names(Inventory inventory, String host) {
    return Stream.concat(Stream.of(host), inventory.groupsOf(host).stream());
  }

  /// What can be said of the inventory while no API server answers: who seems to be a control plane
  /// is one, whatever its node is called.
  public static ClusterSpec unseen(Inventory inventory) {
    List<String> likely = likely(inventory);
    Map<String, String> nameless = new LinkedHashMap<>();
    likely.stream()
        .filter(host -> !KubernetesNames.isSubdomain(host))
        .forEach(host -> nameless.put(host, "unknown-" + nameless.size()));
    return ClusterSpec.of(
        inventory.with(
            Map.of(KubesprayGroups.CONTROL_PLANE, likely),
            NodeTies.names(inventory, nameless, name -> name)));
  }

  /// @param meanings what each group was taken for, in words
  public record Told(ClusterSpec spec, List<String> meanings) {}

  /// @throws InventoryException where no host is a control plane
  public static Told of(Inventory inventory, List<LiveNode> nodes, NodeTies.Asking asking) {
    Map<String, LiveNode> live = NodeTies.of(inventory, nodes, asking);
    GroupRoles groups = new GroupRoles(inventory, live);
    Map<String, List<String>> members = new LinkedHashMap<>();
    for (String host : inventory.hosts()) {
      roles(inventory, host, Optional.ofNullable(live.get(host)), groups)
          .forEach(role -> members.computeIfAbsent(group(role), _ -> new ArrayList<>()).add(host));
    }
    Inventory grouped =
        inventory
            .with(members, NodeTies.names(inventory, live, LiveNode::name))
            .withKubesprayGroups();
    if (grouped.hostsOf(KubesprayGroups.CONTROL_PLANE).isEmpty()) {
      throw unrecognised(inventory, nodes);
    }
    // Nobody is advised to add a group `kube_node`: all other groups would lose their meaning.
    String advice =
        "a new node needs the host variable %1$s=node or %1$s=control_plane".formatted(VARIABLE);
    return new Told(new ClusterSpecReader(grouped, Optional.of(advice)).read(), inWords(groups));
  }

  private static InventoryException unrecognised(Inventory inventory, List<LiveNode> nodes) {
    List<String> names = nodes.stream().filter(LiveNode::controlPlane).map(LiveNode::name).toList();
    return InventoryException.in(
        inventory.sources().getFirst(),
        "No host was recognised as a control plane of the cluster; their nodes are "
            + String.join(", ", names),
        "Give each of these hosts the name of its node: kube_override_hostname=NODE");
  }

  private static Set<Role> roles(
      Inventory inventory, String host, Optional<LiveNode> node, GroupRoles groups) {
    if (node.filter(it -> !it.unfinished()).isPresent()) {
      return confirmedRoles(inventory, host, node.get());
    }
    Set<Role> own = inventory.roles(host);
    if (own.contains(Role.CONTROL_PLANE) || own.contains(Role.WORKER)) {
      return own;
    }
    Set<Role> wanted =
        variable(inventory, host).isPresent()
            ? Set.copyOf(said(inventory, host).stream().toList())
            : groups.of(host);
    // What was begun is finished, even if the groups no longer tell.
    return wanted.isEmpty()
        ? node.map(it -> confirmedRoles(inventory, host, it)).orElse(wanted)
        : wanted;
  }

  /// A kubelet reports its node's addresses itself. A worker that claims a member's would get what
  /// etcd hosts get, such as the key of a CA, so the inventory must confirm it.
  private static Set<Role> confirmedRoles(Inventory inventory, String host, LiveNode node) {
    Set<Role> roles = EnumSet.copyOf(node.roles());
    if (roles.contains(Role.ETCD)
        && !node.controlPlane()
        && !inventory.roles(host).contains(Role.ETCD)
        && !NodeTies.isAt(inventory, host, node.members())) {
      roles.remove(Role.ETCD);
    }
    return roles;
  }

  private static Optional<String> variable(Inventory inventory, String host) {
    return InventoryException.unlessThrown(() -> inventory.string(host, VARIABLE));
  }

  private static Optional<Role> said(Inventory inventory, String host) {
    return switch (variable(inventory, host).orElse("")) {
      case "control_plane", "master" -> CONTROL_PLANE;
      case "node", "worker" -> Optional.of(Role.WORKER);
      default -> Optional.empty();
    };
  }

  private static String group(Role role) {
    return switch (role) {
      case CONTROL_PLANE -> KubesprayGroups.CONTROL_PLANE;
      case WORKER -> KubesprayGroups.NODE;
      case ETCD -> KubesprayGroups.ETCD;
    };
  }

  private static List<String> inWords(GroupRoles groups) {
    return groups.meanings().entrySet().stream()
        .filter(group -> !group.getKey().equals(KubesprayGroups.CONTROL_PLANE))
        .map(group ->
            "group "
                + group.getKey()
                + ": "
                + (group.getValue() == Role.CONTROL_PLANE ? "control planes" : "workers"))
        .toList();
  }
}

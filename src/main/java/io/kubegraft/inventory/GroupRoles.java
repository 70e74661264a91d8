package io.kubegraft.inventory;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The role that its groups give a new host. Only a group whose nodes are all of one kind can give
/// one, and not if it only happens to hold them, as `haproxy` or `rack2` may:
///
/// * A group that is plainly named for that kind counts.
/// * Where there is no such group, another counts if it has all nodes of the kind, and the host is
///   in every group that they share.
/// * If its name has not even a word for the kind, the other kind must have a group, too, and the
///   host must be in no group without nodes. A control plane gets the cluster's keys, so it must
///   also be in a group of all nodes.
final class GroupRoles {
  /// They mean what they always mean.
  private static final Set<String> KUBESPRAYS =
      Set.of(
          Topology.ALL, Topology.UNGROUPED, KubesprayGroups.ETCD, KubesprayGroups.ROUTE_REFLECTOR);

  private final Inventory inventory;
  private final List<LiveNode> nodes;

  /// Of the groups that have any.
  private final Map<String, List<LiveNode>> members = new HashMap<>();

  /// Of the groups whose nodes are of one kind.
  private final SortedMap<String, Role> kinds = new TreeMap<>();

  /// @param live nodes by host
  GroupRoles(Inventory inventory, Map<String, LiveNode> live) {
    this.inventory = inventory;
    this.nodes = live.values().stream().filter(node -> !node.unfinished()).toList();
    for (String group : inventory.groups()) {
      List<LiveNode> found =
          inventory.hostsOf(group).stream()
              .flatMap(host -> Optional.ofNullable(live.get(host)).stream())
              .filter(node -> !node.unfinished())
              .toList();
      if (found.isEmpty() || KUBESPRAYS.contains(group)) {
        continue;
      }
      members.put(group, found);
      Role kind = found.getFirst().kind();
      if (!group.equals(KubesprayGroups.CLUSTER)
          && found.stream().allMatch(node -> node.kind() == kind)
          && RoleWords.among(group).or(() -> RoleWords.plainly(group)).orElse(kind) == kind) {
        kinds.put(group, kind);
      }
    }
  }

  /// The groups that can give a role, and which.
  SortedMap<String, Role> meanings() {
    SortedMap<String, Role> meanings = new TreeMap<>(kinds);
    meanings.entrySet().removeIf(group -> !counts(group.getKey(), group.getValue()));
    return meanings;
  }

  /// None where two groups say different things.
  Set<Role> of(String host) {
    List<String> groups = inventory.groupsOf(host);
    Map<String, Role> giving = new HashMap<>(kinds);
    giving.keySet().retainAll(groups);
    giving.entrySet().removeIf(group -> !gives(group.getKey(), group.getValue(), groups));
    Set<Role> said = Set.copyOf(giving.values());
    if (!said.equals(Set.of(Role.CONTROL_PLANE))) {
      return said.size() == 1 ? said : Set.of();
    }
    // Workloads and a member of etcd come with it where all the others have them.
    Set<Role> roles = EnumSet.allOf(Role.class);
    giving.keySet().forEach(group -> nodesOf(group).forEach(node -> roles.retainAll(node.roles())));
    if (!inventory.hostsOf(KubesprayGroups.ETCD).isEmpty()) {
      roles.remove(Role.ETCD);
    }
    return roles;
  }

  private boolean counts(String group, Role kind) {
    if (RoleWords.plainly(group).isPresent()) {
      return true;
    }
    return kinds.entrySet().stream()
            .noneMatch(it -> it.getValue() == kind && RoleWords.plainly(it.getKey()).isPresent())
        && hasAll(group, kind)
        && (RoleWords.among(group).isPresent() || Set.copyOf(kinds.values()).size() > 1);
  }

  /// @param groups of the new host
  private boolean gives(String group, Role kind, List<String> groups) {
    if (RoleWords.plainly(group).isPresent()) {
      return true;
    }
    Set<String> shared =
        members.keySet().stream().filter(it -> hasAll(it, kind)).collect(Collectors.toSet());
    if (!counts(group, kind) || !groups.containsAll(shared)) {
      return false;
    }
    return RoleWords.among(group).isPresent()
        || (groups.stream().allMatch(it -> members.containsKey(it) || KUBESPRAYS.contains(it))
            && (kind == Role.WORKER || shared.stream().anyMatch(it -> hasAll(it, Role.WORKER))));
  }

  private boolean hasAll(String group, Role kind) {
    return count(nodesOf(group), kind) == count(nodes, kind);
  }

  private static long count(List<LiveNode> nodes, Role kind) {
    return nodes.stream().filter(node -> node.kind() == kind).count();
  }

  private List<LiveNode> nodesOf(String group) {
    return members.getOrDefault(group, List.of());
  }
}

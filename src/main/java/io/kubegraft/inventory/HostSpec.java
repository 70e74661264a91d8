package io.kubegraft.inventory;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// What the inventory says of one host.
///
/// @param name `inventory_hostname`
/// @param nodeName the Kubernetes node's: `kube_override_hostname`, or the name
/// @param roles none for a host that is listed, but in no group that gives a role
/// @param ip `ip`: the address to bind to; empty if only the host itself could tell
/// @param ip6 `ip6`: the IPv6 address to bind to beside it, in clusters of two families
/// @param accessIp `access_ip`: the address that others use, where it differs from `ip`
/// @param connectAddress what SSH connects to: `ansible_host`, or the name
/// @param jump the host that leads to it, by inventory name: Kubespray's bastion
/// @param labels `node_labels`
/// @param taints `node_taints`
/// @param etcdMemberName `etcd_member_name`
/// @param etcdPlace its place in the group `etcd`, counted from 1: where nothing names the member,
///   Kubespray calls it etcd1, etcd2 … by it
/// @param etcdAddress `etcd_access_address`, else `etcd_address`: where other members reach it, if
///   the inventory has an address of its own for that
/// @param settings variables of Kubespray's for one node that differ between the nodes, as text
/// @param setup what is said of its operating system
/// @param wishes what the cluster is to know of its node
/// @param origin where the host is named first
/// @param roleAdvice how it gets a role, where adding it to `kube_node` is not the way
public record HostSpec(
    String name,
    String nodeName,
    Set<Role> roles,
    Optional<String> ip,
    Optional<String> ip6,
    Optional<String> accessIp,
    String connectAddress,
    Optional<String> jump,
    Map<String, String> labels,
    List<Taint> taints,
    Optional<String> etcdMemberName,
    Optional<Integer> etcdPlace,
    Optional<String> etcdAddress,
    Map<String, String> settings,
    HostSetup setup,
    NodeWishes wishes,
    Origin origin,
    Optional<String> roleAdvice) {
  public HostSpec {
    roles = Collections.unmodifiableSet(new TreeSet<>(roles));
    labels = Collections.unmodifiableMap(new LinkedHashMap<>(labels));
    taints = List.copyOf(taints);
    settings = Collections.unmodifiableMap(new LinkedHashMap<>(settings));
  }

  /// The same host with other roles.
  public HostSpec with(Set<Role> others) {
    return with(others, ip, wishes);
  }

  /// The same host with that `ip`.
  HostSpec at(String address) {
    return with(roles, Optional.of(address), wishes);
  }

  /// The same host with the provider ID that its node gets.
  public HostSpec withProviderId(Optional<String> id) {
    return with(roles, ip, new NodeWishes(id, wishes.peering()));
  }

  private HostSpec with(Set<Role> others, Optional<String> address, NodeWishes wanted) {
    return new HostSpec(
        name,
        nodeName,
        others,
        address,
        ip6,
        accessIp,
        connectAddress,
        jump,
        labels,
        taints,
        etcdMemberName,
        etcdPlace,
        etcdAddress,
        settings,
        setup,
        wanted,
        origin,
        roleAdvice);
  }

  public boolean is(Role role) {
    return roles.contains(role);
  }

  /// Whether it is to be a Kubernetes node.
  public boolean isNode() {
    return is(Role.CONTROL_PLANE) || is(Role.WORKER);
  }

  /// The address that others use for it, if the inventory says: `access_ip`, else `ip`.
  public Optional<String> address() {
    return accessIp.or(() -> ip);
  }
}

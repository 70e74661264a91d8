package io.kubegraft.inventory;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Who should be what: the inventory, read as Kubespray reads it.
///
/// @param hosts in the inventory's order, those without a role included, a bastion without one not
/// @param bastion the jump host: the first of the `bastion` group, or the host of that name
/// @param routeReflectors names of the hosts in `calico_rr`
/// @param wishes cluster-wide settings that are set in the inventory, by variable
public record ClusterSpec(
    List<HostSpec> hosts,
    Optional<HostSpec> bastion,
    Set<String> routeReflectors,
    Map<String, WantedSetting> wishes) {

  /// The variables that [#wishes] looks at. `kube_version` stands as written, with or without `v`.
  public static final Set<String> WISHES =
      Collections.unmodifiableSet(
          new LinkedHashSet<>(
              List.of(
                  "kube_version",
                  "kube_pods_subnet",
                  "kube_service_addresses",
                  "container_manager",
                  "kube_network_plugin",
                  "kube_apiserver_port",
                  "bin_dir",
                  "kube_config_dir",
                  "kube_cert_dir",
                  "etcd_data_dir",
                  "kubegraft_balancer_hook")));

  public ClusterSpec {
    hosts = List.copyOf(hosts);
    routeReflectors = Collections.unmodifiableSet(new LinkedHashSet<>(routeReflectors));
    wishes = Collections.unmodifiableMap(new LinkedHashMap<>(wishes));
  }

  /// @throws InventoryException when a value that is needed can't be resolved or is malformed, when
  ///   two hosts claim one name or address, or when nobody is to be a control plane
  public static ClusterSpec of(Inventory inventory) {
    return new ClusterSpecReader(inventory.withKubesprayGroups(), Optional.empty()).read();
  }

  public Optional<HostSpec> host(String name) {
    return hosts.stream().filter(host -> host.name().equals(name)).findFirst();
  }

  /// These hosts, and those that lead to them.
  public SortedSet<String> withJumps(Collection<String> names) {
    TreeSet<String> all = new TreeSet<>(names);
    names.forEach(name -> host(name).flatMap(HostSpec::jump).ifPresent(all::add));
    return all;
  }

  /// What hosts are called in the cluster, by their names here.
  public Map<String, String> nodeNames() {
    return hosts.stream().collect(Collectors.toMap(HostSpec::name, HostSpec::nodeName));
  }

  /// The same with fewer hosts.
  public ClusterSpec only(Predicate<HostSpec> those) {
    return new ClusterSpec(hosts.stream().filter(those).toList(), bastion, routeReflectors, wishes);
  }

  /// The same with the `ip` that these hosts have, by name.
  public ClusterSpec withAddresses(Map<String, String> ips) {
    return new ClusterSpec(
        hosts.stream()
            .map(host -> ips.containsKey(host.name()) ? host.at(ips.get(host.name())) : host)
            .toList(),
        bastion,
        routeReflectors,
        wishes);
  }

  public List<HostSpec> with(Role role) {
    return hosts.stream().filter(host -> host.is(role)).toList();
  }

  public List<String> namesWithRole() {
    return hosts.stream().filter(host -> !host.roles().isEmpty()).map(HostSpec::name).toList();
  }

  /// Hosts that are listed and get nothing to do.
  public List<HostSpec> withoutRole() {
    return hosts.stream().filter(host -> host.roles().isEmpty()).toList();
  }
}

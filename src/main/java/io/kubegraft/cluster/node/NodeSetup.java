package io.kubegraft.cluster.node;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// What was set up for one node, and is not right for another one.
///
/// @param providerId that its kubelet is given, by a flag or by its configuration
/// @param accessList the lines `IPAddressAllow=` and `IPAddressDeny=` of its kubelet's unit and
///   drop-ins, in systemd's order
/// @param cni the configuration that gives its pods their addresses
public record NodeSetup(
    Optional<String> providerId, List<String> accessList, Optional<CniConfig> cni) {
  public NodeSetup {
    accessList = List.copyOf(accessList);
  }

  /// @param name of the network
  /// @param types of its plugins, those for addresses included
  /// @param subnets every `subnet` in it; Calico has the word `usePodCidr` there
  public record CniConfig(String path, String name, Set<String> types, Set<String> subnets) {
    public CniConfig {
      types = Set.copyOf(types);
      subnets = Set.copyOf(subnets);
    }
  }
}

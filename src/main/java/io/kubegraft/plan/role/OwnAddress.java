package io.kubegraft.plan.role;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.host.Addresses;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The address that a newcomer has in the cluster where the inventory gives it no `ip`: what the
/// host says of itself, as for Kubespray. Where there is a doubt there is none, and the host is
/// left out ({@link HostIdentities#withoutAddress}).
public final class OwnAddress {
  private OwnAddress() {}

  /// The same hosts, those that were looked at with the `ip` that they have. An address that two
  /// would have, as behind the same NAT, is neither's.
  public static ClusterSpec told(ClusterSpec spec, ClusterState state) {
    Map<String, String> found = new HashMap<>();
    Map<String, Integer> hosts = new HashMap<>();
    for (HostSpec host : spec.hosts()) {
      Optional<String> address = host.ip();
      if (address.isEmpty()) {
        address = ofNewcomer(host, state);
        address.ifPresent(own -> found.put(host.name(), own));
      }
      address.map(Addresses::canonical).ifPresent(it -> hosts.merge(it, 1, Integer::sum));
    }
    found.values().removeIf(address -> hosts.getOrDefault(Addresses.canonical(address), 0) > 1);
    return found.isEmpty() ? spec : spec.withAddresses(found);
  }

  private static Optional<String> ofNewcomer(HostSpec host, ClusterState state) {
    return state.node(host.nodeName()).isPresent()
        ? Optional.empty()
        : state.facts(host.name()).flatMap(facts -> of(host, facts, state));
  }

  static Optional<String> of(HostSpec host, HostFacts facts, ClusterState state) {
    if (facts.addresses().contains(host.connectAddress())
        && Addresses.isOwn(host.connectAddress())) {
      return Optional.of(host.connectAddress());
    }
    List<String> nodes =
        state.nodes().stream().flatMap(node -> node.internalIp().stream()).sorted().toList();
    boolean six = !nodes.isEmpty() && nodes.getFirst().contains(":");
    Set<String> ofLinks = facts.network().prefixes().keySet();
    List<String> own =
        (ofLinks.isEmpty() ? facts.addresses() : ofLinks)
            .stream()
                .filter(address -> address.contains(":") == six && Addresses.isOwn(address))
                .sorted()
                .toList();
    List<String> near =
        own.stream().filter(address -> nodes.stream().anyMatch(isNear(facts, address))).toList();
    if (near.size() == 1 || own.size() == 1) {
      return Optional.of(near.size() == 1 ? near.getFirst() : own.getFirst());
    }
    return near.stream().filter(facts.network().byDefault()::contains).findFirst();
  }

  /// The newcomer's one address in the network of another host's.
  public static Optional<String> near(String other, HostFacts facts) {
    List<String> near =
        facts.network().prefixes().keySet().stream()
            .filter(address -> isNear(facts, address).test(other))
            .toList();
    return near.size() == 1 ? Optional.of(near.getFirst()) : Optional.empty();
  }

  private static Predicate<String> isNear(HostFacts facts, String address) {
    int prefix = facts.network().prefixes().getOrDefault(address, 0);
    return other -> prefix > 0 && Addresses.inOneNetwork(address, other, prefix);
  }
}

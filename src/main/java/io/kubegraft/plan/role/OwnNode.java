package io.kubegraft.plan.role;

import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.node.Node;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The node that a host is, by what was found on the host itself.
public final class OwnNode {
  private OwnNode() {}

  /// Clones share their machine ID, and machines behind NAT their address: so the ID and the
  /// hostname or an address must fit, and fit one node alone.
  ///
  /// @param ca fingerprint of the cluster's
  public static Optional<Node> of(HostFacts facts, String ca, List<Node> nodes) {
    if (!facts.cluster().kubeletCa().equals(Optional.of(ca))) {
      return Optional.empty();
    }
    List<Node> alike =
        nodes.stream().filter(node -> node.machineId().equals(facts.machineId())).toList();
    Predicate<Node> named =
        node ->
            Stream.concat(Stream.of(node.name()), node.addresses().stream())
                .anyMatch(facts.hostname()::equalsIgnoreCase);
    Predicate<Node> addressed =
        node -> node.internalIp().filter(facts.addresses()::contains).isPresent();
    return Stream.of(named.and(addressed), named.or(addressed))
        .map(fits -> alike.stream().filter(fits).toList())
        .filter(found -> found.size() == 1)
        .map(List::getFirst)
        .findFirst();
  }
}

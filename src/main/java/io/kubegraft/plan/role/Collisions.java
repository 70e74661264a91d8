package io.kubegraft.plan.role;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.host.Addresses;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/// A newcomer that claims the name or an address of a live node.
public final class Collisions {
  private Collisions() {}

  public static Optional<LeftOut> find(HostSpec host, ClusterSpec spec, ClusterState state) {
    Set<String> claimed = new LinkedHashSet<>();
    host.ip().ifPresent(claimed::add);
    host.accessIp().ifPresent(claimed::add);
    if (Addresses.isOwn(host.connectAddress())) {
      claimed.add(host.connectAddress());
    }
    for (Node node : state.nodes()) {
      if (node.name().equals(host.nodeName())) {
        continue;
      }
      for (String address : claimed) {
        if (node.addresses().contains(address)) {
          return Optional.of(
              new LeftOut(
                  host.name(),
                  Code.ADDRESS_TAKEN,
                  "its address %s (%s) belongs to the live node %s"
                      .formatted(address, host.origin(), node.name()),
                  Next.edit(
                      host.origin().fileName(),
                      "fix ansible_host, ip or access_ip of " + host.name())));
        }
      }
    }
    return Optional.empty();
  }

  /// A host that is a node of this cluster already, under another name than the inventory's.
  public static Optional<LeftOut> alias(HostSpec host, HostFacts facts, ClusterState state) {
    return OwnNode.of(facts, state.settings().caFingerprint(), state.nodes())
        .filter(node -> !node.name().equals(host.nodeName()))
        .map(node ->
            new LeftOut(
                host.name(),
                Code.ADDRESS_TAKEN,
                "this host is already the live node " + node.name(),
                Next.edit(
                    host.origin().toString(),
                    "rename it to %s, or set kube_override_hostname=%s for it"
                        .formatted(node.name(), node.name()))));
  }
}

package io.kubegraft.plan.node;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.host.Reach;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.host.Mend;
import io.kubegraft.plan.role.Graft;
import io.kubegraft.plan.role.HostIdentities;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.role.OwnAddress;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.Note;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Whether programs and images can go straight from donors to newcomers.
public final class CopyWays {
  /// It has to be open anyway, and is free until there is a kubelet.
  private static final int PORT = Node.KUBELET_PORT;

  /// So many newcomers a donor tries to reach. Where it reaches these it reaches the others.
  private static final int TRIED = 20;

  private CopyWays() {}

  /// What donors should try to reach, as `address:port`.
  ///
  /// @param state with what the newcomers told of themselves
  public static List<String> endpoints(ClusterSpec spec, ClusterState state, Scope scope) {
    ClusterSpec told = OwnAddress.told(spec, state);
    return Newcomers.all(told, state, scope).stream()
        .filter(host -> !Newcomers.isLiveNode(host, state))
        .flatMap(
            host -> state.facts(host.name()).map(facts -> endpoint(host, facts, state)).stream())
        .limit(TRIED)
        .toList();
  }

  private static String endpoint(HostSpec host, HostFacts facts, ClusterState state) {
    return endpoint(HostIdentities.ofNewcomer(host, facts, state).addresses().getFirst());
  }

  private static String endpoint(String address) {
    return HostPort.of(address, String.valueOf(PORT));
  }

  /// Where a donor got no answer, the copy takes another way.
  public static List<Note> notes(List<Graft> grafts, ClusterState state) {
    Map<String, List<String>> closed = new TreeMap<>();
    for (Graft graft : grafts) {
      if (opens(graft.prepare())) {
        continue;
      }
      graft
          .node()
          .map(Graft.AsNode::donor)
          .filter(donor ->
              isClosedAt(donor.name(), endpoint(graft.host(), graft.facts(), state), state))
          .ifPresent(donor ->
              closed.computeIfAbsent(donor.name(), _ -> new ArrayList<>()).add(graft.name()));
    }
    return closed.entrySet().stream()
        .map(way ->
            new Note(
                "%s can't reach %s on port %d, the kubelet's (a firewall?). Until it can, binaries and images are relayed through this machine, which is slower"
                    .formatted(way.getKey(), String.join(", ", way.getValue()), PORT)))
        .toList();
  }

  /// Whether the newcomer's firewall, which let nobody in, is off before anything is copied.
  public static boolean opens(Action.Prepare prepare) {
    return prepare.mends().stream().anyMatch(Mend.StopFirewall.class::isInstance);
  }

  /// Whether a donor got no answer from a newcomer at this address.
  public static boolean isClosed(String donor, String address, ClusterState state) {
    return isClosedAt(donor, endpoint(address), state);
  }

  private static boolean isClosedAt(String donor, String endpoint, ClusterState state) {
    return state
        .facts(donor)
        .map(facts -> facts.reaches().get(endpoint))
        .filter(reach -> reach == Reach.SILENT || reach == Reach.NO_WAY)
        .isPresent();
  }
}

package io.kubegraft.plan.role;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.host.Staged;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.step.Many;
import io.kubegraft.release.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Which hosts wait with what `--stage` has brought them.
public final class StagedHosts {
  private StagedHosts() {}

  public static boolean isInCluster(HostSpec host, ClusterState state) {
    return state.node(host.nodeName()).isPresent() || EtcdHosts.hasVoter(host, state);
  }

  /// A mark stays on its host, and means nothing once that runs its version, or a newer one.
  public static boolean waits(HostSpec host, Staged staged, ClusterState state) {
    String runs =
        state.node(host.nodeName()).map(Node::kubeletVersion).orElse(state.api().version());
    return !isInCluster(host, state)
        || Version.parse(runs)
            .flatMap(now -> Version.parse(staged.version()).filter(it -> it.compareTo(now) > 0))
            .isPresent();
  }

  /// One line for all hosts of which the same is to be said.
  public static List<String> inWords(Map<String, Staged> byHost) {
    Map<String, List<String>> alike = new TreeMap<>();
    new TreeMap<>(byHost)
        .forEach((host, staged) ->
            alike.computeIfAbsent(staged.inWords(), _ -> new ArrayList<>()).add(host));
    return alike.entrySet().stream()
        .map(it -> Many.names(it.getValue()) + ": " + it.getKey())
        .toList();
  }
}

package io.kubegraft.plan.controlplane;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.Prerequisites;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.node.NodeSetup;
import io.kubegraft.cluster.value.Cidr;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.role.Grafting;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Whether kubelets let a new control plane in. With Kubespray's `kubelet_systemd_hardening`
/// systemd drops what comes from addresses that their unit does not list.
///
/// A host that joins in the same run gets its donor's list, and its donor is one of these nodes.
public final class KubeletAccess {
  private static final String ALLOW = "IPAddressAllow";
  private static final String DENY = "IPAddressDeny";

  /// So many hosts get their command spelled out.
  private static final int SHOWN = 10;

  private static final Map<String, String> NAMED =
      Map.of(
          "any", "0.0.0.0/0 ::/0",
          "localhost", "127.0.0.0/8 ::1/128",
          "link-local", "169.254.0.0/16 fe80::/64",
          "multicast", "224.0.0.0/4 ff00::/8");

  private KubeletAccess() {}

  public static boolean isHardened(NodeSetup setup) {
    return !listed(setup, DENY).isEmpty();
  }

  /// What is allowed passes, whatever is denied.
  private static boolean drops(NodeSetup setup, String address) {
    return listed(setup, DENY).stream().anyMatch(range -> range.contains(address))
        && listed(setup, ALLOW).stream().noneMatch(range -> range.contains(address));
  }

  /// Lines add up, and an empty one forgets those before it.
  private static List<Cidr> listed(NodeSetup setup, String key) {
    List<Cidr> ranges = new ArrayList<>();
    for (String line : setup.accessList()) {
      if (line.startsWith(key + "=")) {
        String value = line.substring(key.length() + 1).strip();
        if (value.isEmpty()) {
          ranges.clear();
        }
        for (String word : value.split("\\s+")) {
          ranges.addAll(Cidr.all(NAMED.getOrDefault(word, word)));
        }
      }
    }
    return ranges;
  }

  /// @param controlPlanes all that are new: one command lets them all in
  public static Optional<LeftOut> trouble(
      HostSpec host,
      List<HostSpec> controlPlanes,
      ClusterSpec spec,
      ClusterState state,
      Prerequisites found) {
    String address = host.ip().orElseThrow();
    List<String> closed =
        spec.hosts().stream()
            .filter(other -> Newcomers.isLiveNode(other, state))
            .map(HostSpec::name)
            .filter(other -> found.setup(other).filter(it -> drops(it, address)).isPresent())
            .sorted()
            .toList();
    if (closed.isEmpty()) {
      return Optional.empty();
    }
    String addresses =
        controlPlanes.stream()
            .flatMap(each -> Stream.concat(each.ip().stream(), each.ip6().stream()))
            .collect(Collectors.joining(" "));
    Next commands =
        Next.all(closed.stream().limit(SHOWN).map(other -> Next.on(other, command(addresses))));
    return Optional.of(
        new LeftOut(
            host.name(),
            Code.KUBELET_CLOSED,
            ("%s of the kubelet on %s does not cover its address %s: kubectl logs, exec and"
                    + " port-forward would fail through its API server")
                .formatted(ALLOW, Many.names(closed), address),
            commands
                .then(
                    closed.size() > SHOWN
                        ? Next.words(
                            "and the same on the other " + (closed.size() - SHOWN) + " nodes")
                        : Next.none())
                .thenPlan()));
  }

  /// In a drop-in: Kubespray writes the unit itself anew. Pods go on running.
  private static String command(String addresses) {
    String folder = "/etc/systemd/system/kubelet.service.d";
    return ("mkdir -p %1$s && printf \"[Service]\\n%2$s=%3$s\\n\" >> %1$s/allow-control-planes.conf"
            + " && systemctl daemon-reload && systemctl restart kubelet")
        .formatted(folder, ALLOW, addresses);
  }

  /// The nodes of which it is not known, in a cluster that has such kubelets.
  public static Optional<Note> unknown(ClusterSpec spec, ClusterState state, Prerequisites found) {
    Set<String> read =
        spec.hosts().stream()
            .filter(host -> found.setup(host.name()).isPresent())
            .map(HostSpec::nodeName)
            .collect(Collectors.toSet());
    List<String> others =
        state.nodes().stream()
            .filter(node -> !read.contains(node.name()) && !Grafting.isUnfinished(node))
            .map(Node::name)
            .toList();
    return others.isEmpty() || found.setups().values().stream().noneMatch(KubeletAccess::isHardened)
        ? Optional.empty()
        : Optional.of(
            new Note(
                "the kubelet's unit on %s was not read: its %s must cover the new control planes"
                    .formatted(Many.names(others), ALLOW)));
  }
}

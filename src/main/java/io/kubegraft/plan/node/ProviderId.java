package io.kubegraft.plan.node;

import io.kubegraft.cluster.Prerequisites;
import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.cluster.node.NodeSetup;
import io.kubegraft.plan.role.NodeToBe;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.MachineFlags;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The provider ID and the labels by which a new node says which machine it is. Never its donor's:
/// see {@link MachineFlags}.
public final class ProviderId {
  private ProviderId() {}

  /// The inventory's; else the donor's, where that is made of the donor's name or address.
  public static Optional<String> of(NodeToBe node, Prerequisites found) {
    return node.host()
        .wishes()
        .providerId()
        .filter(id -> !donors(node, found).equals(Optional.of(id)))
        .or(() -> donors(node, found).flatMap(id -> renamed(id, node)));
  }

  private static Optional<String> donors(NodeToBe node, Prerequisites found) {
    return found.setup(node.donor().name()).flatMap(NodeSetup::providerId);
  }

  /// Only its last part names the machine; a cluster or a zone may be called like a host.
  private static Optional<String> renamed(String id, NodeToBe node) {
    String last = id.substring(id.lastIndexOf('/') + 1);
    String before = id.substring(0, id.length() - last.length());
    if (last.equals(node.donor().nodeName())) {
      return Optional.of(before + node.host().nodeName());
    }
    if (last.equals(node.donor().name())) {
      return Optional.of(before + node.host().name());
    }
    return Optional.of(before + node.to().address())
        .filter(_ -> last.equals(node.from().address()));
  }

  /// Where somebody gave the donor its ID by hand, and nobody gives the new node one.
  public static Optional<LeftOut> trouble(NodeToBe node, Prerequisites found) {
    return lacking(node, found)
        .filter(_ -> !isKubeadms(node))
        .map(id ->
            new LeftOut(
                node.host().name(),
                Code.NODE_PROVIDER_ID,
                ("the kubelet of its donor %s has the provider ID %s, which identifies one machine,"
                        + " and the inventory sets no other for %s")
                    .formatted(node.donor().name(), id, node.host().name()),
                Next.edit(
                        "host_vars/" + node.host().name() + ".yml",
                        "kubelet_custom_flags: [\"--provider-id=ID\"]")
                    .as("the ID of this machine, along with its other flags; an empty ID for none")
                    .thenPlan()));
  }

  private static Optional<String> lacking(NodeToBe node, Prerequisites found) {
    return donors(node, found).filter(_ -> of(node, found).isEmpty());
  }

  /// Whatever joined the donor with kubeadm knew its machine; a cloud provider finds the new one.
  private static boolean isKubeadms(NodeToBe node) {
    return node.model().kubelet().kubeadmFlags().contains("--provider-id");
  }

  /// What donors' kubelets are told of their machines, and the new nodes' are not.
  public static List<Note> notes(List<NodeToBe> nodes, Prerequisites found) {
    Map<String, List<String>> hosts = new TreeMap<>();
    for (NodeToBe node : nodes) {
      NodeModel.Kubelet kubelet = node.model().kubelet();
      List<String> missing = new ArrayList<>();
      MachineFlags.labels(String.join("\n", kubelet.unit(), kubelet.env(), kubelet.kubeadmFlags()))
          .stream()
          .filter(key -> !node.labels().containsKey(key) && !key.equals("kubernetes.io/hostname"))
          .forEach(key -> missing.add("label " + key + " (set it in node_labels)"));
      lacking(node, found)
          .ifPresent(_ -> missing.add("provider ID (set --provider-id in kubelet_custom_flags)"));
      if (!missing.isEmpty()) {
        hosts
            .computeIfAbsent(String.join(", no ", missing), _ -> new ArrayList<>())
            .add(node.host().name());
      }
    }
    return hosts.entrySet().stream()
        .map(each ->
            new Note(
                "%s will have no %s: the donor's value is specific to the donor's machine"
                    .formatted(Many.names(each.getValue()), each.getKey())))
        .toList();
  }
}

package io.kubegraft.settings;

import io.kubegraft.cluster.node.DaemonSet;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.rolling.PodInfo;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Which pods a node loses when its labels change.
///
/// @param labels all that the node has afterwards
public record LabelChange(Node node, Map<String, String> labels) {
  public static LabelChange of(Node node, List<Edit> edits) {
    Map<String, String> labels = new HashMap<>(node.labels());
    for (Edit edit : edits) {
      if (edit.to().key().startsWith(ConfigFiles.LABEL)) {
        labels.compute(
            edit.to().key().substring(ConfigFiles.LABEL.length()),
            (_, _) -> edit.to().value().orElse(null));
      }
    }
    return new LabelChange(node, labels);
  }

  public static LabelChange removing(Node node, Collection<String> keys) {
    Map<String, String> labels = new HashMap<>(node.labels());
    labels.keySet().removeAll(keys);
    return new LabelChange(node, labels);
  }

  /// The pods that select the old labels and not the new ones. They keep running until the kubelet
  /// restarts, and it then kills them, whatever their disruption budgets allow.
  public List<PodInfo> rejectedPods(List<PodInfo> onNode) {
    Node after = withOnly(labels);
    return onNode.stream()
        .filter(pod -> !pod.isOfDaemonSet() && !pod.ended())
        .filter(pod -> pod.selects(node) && !pod.selects(after))
        .toList();
  }

  /// The DaemonSets that delete their pods from the node at once.
  public List<String> leavingDaemonSets(List<DaemonSet> all) {
    Node before = withOnly(node.labels());
    Node after = withOnly(labels);
    return all.stream()
        .filter(it -> it.wants(before) && !it.wants(after))
        .map(DaemonSet::fullName)
        .toList();
  }

  /// The node without its taints, because a pod may be older than a taint that it does not
  /// tolerate.
  private Node withOnly(Map<String, String> nodeLabels) {
    return Node.toBe(node.name(), Optional.empty(), nodeLabels, List.of(), "");
  }
}

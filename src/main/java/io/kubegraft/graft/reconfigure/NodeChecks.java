package io.kubegraft.graft.reconfigure;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.cluster.rolling.NodeLoad;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.call.ApiWords;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Reconfigure;
import io.kubegraft.settings.ConfigFiles;
import io.kubegraft.settings.Edit;
import io.kubegraft.settings.EditRules;
import io.kubegraft.settings.KubeletChange;
import io.kubegraft.settings.KubeletStats;
import io.kubegraft.settings.LabelChange;
import io.kubegraft.settings.Ledger;
import java.util.List;
import java.util.Optional;

/// Reads a node's pods and usage, and says why edits would kill pods there.
record NodeChecks(KubeApi api, Reconfigure action) {
  Optional<String> ofLabelsAndTaints(List<Edit> edits) {
    NodeLoad load = load();
    List<PodInfo> rejected = LabelChange.of(load.node(), edits).rejectedPods(load.podInfos());
    if (rejected.isEmpty()) {
      return EditRules.evicts(edits, load.node(), load.podInfos());
    }
    return Optional.of(
        "at its next restart, the kubelet would kill the pods that require the old labels, so drain the node first: "
            + Many.names(rejected.stream().map(PodInfo::fullName).toList()));
  }

  Optional<String> ofKubelet(List<Edit> edits, ConfigFiles original) {
    NodeLoad load = load();
    if (action.mode() != Reconfigure.Mode.DRAINED && EditRules.needsDrain(edits, original)) {
      // The drain is still to come.
      load = load.only(pod -> pod.isOfDaemonSet() || pod.mirror());
    }
    KubeletChange change = new KubeletChange(original, edits);
    Optional<String> rejected = change.rejectedPods(load);
    if (rejected.isPresent() || !change.mayEvict()) {
      return rejected;
    }
    KubeletChange.Pressure pressure;
    try {
      pressure =
          change.pressure(load, new KubeletStats(api.settingsApi().stats(action.nodeName())));
    } catch (KubernetesClientException e) {
      return unknown("can't be read: " + ApiWords.of(e));
    }
    if (!pressure.harms().isEmpty()) {
      return Optional.of(
          "the kubelet would evict or starve running pods: " + String.join("; ", pressure.harms()));
    }
    return pressure.unreported().isEmpty()
        ? Optional.empty()
        : unknown("lacks " + String.join(", ", pressure.unreported()));
  }

  /// A kubelet that does not respond may need the rollback, and a new node has no workloads yet.
  private Optional<String> unknown(String why) {
    return action.change().equals(Ledger.ROLLBACK)
        ? Optional.empty()
        : Optional.of("the change might evict pods, and the kubelet's /stats/summary " + why);
  }

  private NodeLoad load() {
    return api.pods()
        .load(action.nodeName())
        .orElseThrow(() -> new IllegalArgumentException("its Node no longer exists"));
  }
}

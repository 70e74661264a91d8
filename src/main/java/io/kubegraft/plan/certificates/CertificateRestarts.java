package io.kubegraft.plan.certificates;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.cluster.certificates.HostCertificates;
import io.kubegraft.plan.step.CertificateAction.Batch;
import io.kubegraft.plan.step.CertificateAction.Item;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What restarts for new certificates, and what clients feel of it.
final class CertificateRestarts {
  private CertificateRestarts() {}

  /// The programs that read these only when they start.
  static List<String> of(HostCertificates has, List<Item> items) {
    List<String> restarts = new ArrayList<>();
    items.forEach(item -> item.use().reader().ifPresent(restarts::add));
    if (items.stream().anyMatch(item -> item.path().equals(has.mounts().get("kube-vip")))) {
      restarts.add("kube-vip");
    }
    if (items.stream().anyMatch(CertificateRestarts::isOfKubelet)) {
      restarts.add(Batch.KUBELET);
    }
    return restarts.stream().distinct().toList();
  }

  static boolean isOfKubelet(Item item) {
    return item.use() == CertificateUse.KUBELET_CLIENT
        || item.use() == CertificateUse.KUBELET_SERVING;
  }

  /// What clients feel of these steps where no other server takes over.
  static Optional<Note> alone(List<Step> steps, ClusterState state) {
    List<String> restarts = steps.stream().flatMap(step -> step.restarted().stream()).toList();
    if (restarts.contains(Disruption.Restarts.API_SERVER) && state.api().servers().size() == 1) {
      return Optional.of(
          new Note(
              "there is only one API server: the API is unavailable for a few seconds while it restarts"));
    }
    return Optional.of(
            new Note(
                "etcd has no member to spare: the API is unavailable for a few seconds while one restarts"))
        .filter(
            _ -> restarts.contains(Disruption.Restarts.ETCD) && state.etcd().voters().size() < 3);
  }
}

package io.kubegraft.plan.certificates;

import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.plan.step.CertificateAction.Batch;
import io.kubegraft.plan.step.CertificateAction.Item;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The steps for a host that works: each is proven, or taken back.
///
/// @param through control planes, of which any one tells of leases
record RenewalSteps(DueCertificates due, StepList steps, List<String> through) {
  /// The servers' own come first: if they are taken back, no controller was restarted. The
  /// kubelet's are left to {@link #kubelet}.
  ///
  /// @return what the next control plane or member waits for
  List<Step> core(String host, List<Item> items, List<Step> after) {
    Map<Boolean, List<Item>> ofControllers =
        items.stream()
            .filter(item -> !CertificateRestarts.isOfKubelet(item))
            .collect(Collectors.partitioningBy(item -> item.use().reader().isPresent()));
    List<Step> last = after;
    for (boolean controllers : List.of(false, true)) {
      Batch batch = due.batch(host, ofControllers.getOrDefault(controllers, List.of()));
      if (!batch.isEmpty()) {
        last = List.of(add(Phase.CERTIFICATES, host, batch, last));
      }
    }
    return last;
  }

  /// Of a control plane or member. It has its own step: a kubelet that does not start again must
  /// not roll back the servers' certificates.
  List<Step> kubelet(String host, List<Item> items, List<Step> after) {
    Batch batch = due.batch(host, items.stream().filter(CertificateRestarts::isOfKubelet).toList());
    return batch.isEmpty() ? after : List.of(add(Phase.KUBELET_CERTIFICATES, host, batch, after));
  }

  void worker(String host, List<Item> items, List<Step> after) {
    if (!items.isEmpty()) {
      add(Phase.NODE_CERTIFICATES, host, due.batch(host, items), after);
    }
  }

  private Step add(Phase phase, String host, Batch batch, List<Step> after) {
    return steps
        .in(phase)
        .add(
            host,
            new CertificateAction.Renew(batch, through, due.isCore(host)),
            batch.disruption(host),
            due.why(host, batch) + (batch.restarts().isEmpty() ? "" : "; read only at startup"),
            after);
  }
}

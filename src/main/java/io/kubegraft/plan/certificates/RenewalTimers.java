package io.kubegraft.plan.certificates;

import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.certificates.HostTrust;
import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.plan.step.TrustAction;
import java.util.List;
import java.util.function.Predicate;

/// The steps that keep Kubespray's renewal timer from running kubeadm while a CA is rotated.
///
/// @param core the control planes and etcd hosts
record RenewalTimers(CertificateSurvey survey, List<String> core, Rotation rotation) {
  /// @return what the next step waits for
  List<Step> suspend(StepList.Section section, List<Step> after) {
    return each(
        section, this::mustSuspend, true, "it would run kubeadm during the rotation", after);
  }

  List<Step> resume(StepList.Section section, List<Step> after) {
    return each(
        section,
        host -> isConcerned() && (mustSuspend(host) || has(host, HostTrust.TIMER_SUSPENDED)),
        false,
        "the rotation suspended it",
        after);
  }

  private boolean isConcerned() {
    return rotation.what() == Rotated.CA || rotation.what() == Rotated.FRONT_PROXY_CA;
  }

  private boolean mustSuspend(String host) {
    return isConcerned() && rotation.isUnderWay() && has(host, HostTrust.TIMER_ACTIVE);
  }

  private boolean has(String host, String mark) {
    return survey.of(host).trust().marks().contains(mark);
  }

  private List<Step> each(
      StepList.Section section,
      Predicate<String> which,
      boolean suspend,
      String why,
      List<Step> after) {
    List<Step> steps =
        core.stream()
            .filter(which)
            .map(host -> section.add(host, new TrustAction.RenewalTimer(suspend), why, after))
            .toList();
    return steps.isEmpty() ? after : steps;
  }
}

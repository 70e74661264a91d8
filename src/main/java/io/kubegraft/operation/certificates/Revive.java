package io.kubegraft.operation.certificates;

import io.kubegraft.cluster.certificates.Answer;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.certificates.RenewalRequest;
import io.kubegraft.plan.certificates.Revival;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.problem.Next;
import io.kubegraft.session.HostLogins;
import io.kubegraft.session.HostOperation;
import java.util.Map;

/// Brings back a cluster whose certificates have expired.
record Revive(RenewalRequest wanted) implements HostOperation<CertificateHosts, Revive.Found> {
  record Found(CertificateSurvey certificates, Map<String, Answer> answers) {}

  @Override
  public CertificateHosts open(Inventory inventory, HostLogins ssh) {
    return CertificateHosts.of(inventory, ssh);
  }

  @Override
  public Found survey(CertificateHosts hosts) {
    CertificateSurvey certificates = hosts.survey();
    return new Found(certificates, Renew.answers(wanted, certificates));
  }

  @Override
  public Plan plan(ClusterSpec spec, Found found) {
    return Revival.plan(spec, found.certificates(), wanted.answered(found.answers()));
  }

  @Override
  public CertificateSurvey certificates(Found found) {
    return found.certificates();
  }

  @Override
  public Next then(ClusterSpec spec, Found found, Plan plan) {
    if (plan.steps().stream().anyMatch(step -> step.action() instanceof CertificateAction.Ask)) {
      return Next.apply().as("when the signed certificates are next to the requests");
    }
    return wanted.extension().isPresent()
        ? Next.apply().as("restarts the pods that have the old CA")
        : Next.kubegraft("certs").as("shows whether more needs renewal");
  }
}

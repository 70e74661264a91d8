package io.kubegraft.operation.certificates;

import io.kubegraft.cluster.CertificateSurvey;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.certificates.RenewalRequest;
import io.kubegraft.plan.certificates.Revival;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.problem.Next;
import io.kubegraft.run.RunFolder;
import io.kubegraft.session.AgreedPlan;
import io.kubegraft.session.Browser;
import io.kubegraft.session.Consent;
import io.kubegraft.session.ExitCode;
import io.kubegraft.session.OfflineRun;
import io.kubegraft.session.RunSettings;
import io.kubegraft.view.run.Views;
import java.util.Optional;

/// Brings back a cluster whose certificates have expired, by an {@link OfflineRun}.
public record Revive(CertificateHosts hosts, RenewalRequest wanted, OfflineRun run) {
  /// @param cluster the fingerprint of its CA
  public record Shown(Plan plan, String cluster) {}

  /// Shows the plan.
  public Shown plan() {
    CertificateSurvey found = hosts.survey();
    Plan plan = planFor(found);
    run.show(plan);
    return new Shown(plan, CertificateProbe.fingerprint(found));
  }

  /// @return the exit code
  public int carryOut(RunSettings settings, Optional<AgreedPlan> agreed) {
    OfflineRun.tryOutFolder();
    try (Browser browser = settings.browser(RunFolder.root(System.getenv()))) {
      return carryOut(settings.yes() || agreed.isPresent(), agreed, browser);
    }
  }

  private int carryOut(boolean yes, Optional<AgreedPlan> agreed, Browser browser) {
    CertificateSurvey found = hosts.survey();
    Plan plan = planFor(found);
    agreed.ifPresent(saved -> saved.demand(plan, CertificateProbe.fingerprint(found)));
    if (run.output().format() == Views.Format.TEXT || plan.steps().isEmpty()) {
      run.show(plan);
    }
    if (plan.steps().isEmpty()) {
      return plan.refusals().isEmpty() ? ExitCode.FAILED : ExitCode.REFUSED;
    }
    new Consent(yes, run.output().format())
        .ask("Type yes to apply: ", Next.applyWith("--yes").as("if the plan is what you want"));
    return run.carryOut(
        new OfflineRun.Confirmed(
            hosts.spec(),
            hosts.fleet(),
            plan,
            () -> planFor(hosts.survey()),
            found.controlPlanes(),
            Optional.empty(),
            then(plan),
            Optional.empty()),
        browser);
  }

  private Plan planFor(CertificateSurvey found) {
    return Revival.plan(hosts.spec(), found, wanted.answered(Renew.answers(wanted, found)));
  }

  private Next then(Plan plan) {
    if (plan.steps().stream().anyMatch(step -> step.action() instanceof CertificateAction.Ask)) {
      return Next.apply().as("when the answers lie beside the requests");
    }
    return wanted.extension().isPresent()
        ? Next.apply().as("restarts the pods that have the old CA")
        : Next.kubegraft("certs").as("shows whether more is due");
  }
}

package io.kubegraft.graft.certificates;

import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.cluster.certificates.HostCertificates;
import io.kubegraft.graft.step.Rollback;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.plan.step.CertificateAction.Batch;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.view.run.Progress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Renews certificates, as one step or as two: while a cluster is down, no proof can be had before
/// other hosts have theirs.
public final class CertificateRenewal implements Work {
  /// A server looks at its files at least once a minute.
  private static final Duration IN_TIME = Duration.ofMinutes(3);

  /// A kubelet waits up to five minutes before it starts a pod again that has failed often.
  private static final Duration AFTER_AN_OUTAGE = Duration.ofMinutes(6);

  private final CertificateFiles files;
  private final Optional<CertificateProof> proof;
  private final boolean installs;

  private CertificateRenewal(
      CertificateFiles files, boolean installs, Optional<CertificateProof> proof) {
    this.files = files;
    this.installs = installs;
    this.proof = proof;
  }

  public static Work workFor(Fleet fleet, Host host, CertificateAction action) {
    Function<Batch, CertificateFiles> of = batch -> new CertificateFiles(fleet::host, host, batch);
    return switch (action) {
      case CertificateAction.Renew(Batch batch, List<String> through, _) ->
          inTime(of.apply(batch), through);
      case CertificateAction.Install(Batch batch) ->
          new CertificateRenewal(of.apply(batch), true, Optional.empty());
      case CertificateAction.Prove(Batch batch, List<String> through) ->
          new CertificateRenewal(
              of.apply(batch),
              false,
              Optional.of(new CertificateProof(of.apply(batch), through, AFTER_AN_OUTAGE)));
      case CertificateAction.RestartApiServer _ -> new LoopbackRenewal(host);
      case CertificateAction.Extend extend -> new CaExtension(host, extend);
      case CertificateAction.Rescue rescue -> LongerCas.atOnce(fleet, host, rescue);
      case CertificateAction.Ask ask -> new SigningAsked(host, ask);
    };
  }

  /// @param through control planes, of which any one tells of leases
  static Work inTime(CertificateFiles files, List<String> through) {
    return new CertificateRenewal(
        files, true, Optional.of(new CertificateProof(files, through, IN_TIME)));
  }

  /// For a test, which does not wait for minutes.
  static Work within(Duration limit, CertificateFiles files) {
    return new CertificateRenewal(
        files, true, Optional.of(new CertificateProof(files, List.of(), limit)));
  }

  @Override
  public String act(Progress progress) {
    boolean restarted = false;
    try {
      if (installs) {
        files.install(progress);
        restarted = true;
        files.restart(proof.isPresent(), progress);
      }
      if (proof.isPresent()) {
        files.forgetOld(proof.get().await(progress));
      }
    } catch (StepException | RemoteException e) {
      throw rollBack(e, restarted, progress);
    }
    return proof.isEmpty() ? "in place" : "in use";
  }

  private RuntimeException rollBack(RuntimeException why, boolean restarted, Progress progress) {
    if (!installs || proof.isEmpty() || !Rollback.appliesTo(why) || !files.takeBack()) {
      return why;
    }
    String result =
        Rollback.to(
            "the old certificates, except expired ones",
            () -> restarted ? restartOld(progress) : Optional.empty());
    return new StepException(
        Code.CERTIFICATE_RENEWAL,
        why.getMessage() + "\n" + result,
        Next.on(files.host().name(), "crictl ps -a; journalctl -u kubelet -n 30").thenApply(),
        why);
  }

  /// The old files are already in place, so a lost connection only leaves the restart unconfirmed.
  private Optional<String> restartOld(Progress progress) {
    try {
      return Rollback.failureOf(() -> files.restart(true, progress));
    } catch (RemoteException e) {
      return Optional.of("the restart was not confirmed: " + e.getMessage());
    }
  }

  @Override
  public void verify(Progress progress) {
    HostCertificates found = files.read();
    for (CertificateAction.Item item : files.batch().items()) {
      HostCertificate now = files.find(found, item);
      if (!item.answer().map(now.encoded()::equals).orElse(now.isOfKubegraftSince(0))
          || !now.hasKey()
          || now.replaces().isPresent() == proof.isPresent()) {
        throw new StepException(
            Code.CERTIFICATE_RENEWAL,
            files.host().name()
                + ": something else has changed "
                + item.path()
                + " in the meantime",
            Next.kubegraft("certs").thenApply());
      }
    }
  }

  @Override
  public boolean onlyWaits() {
    return !installs;
  }
}

package io.kubegraft.graft.certificates;

import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.problem.Code;
import io.kubegraft.remote.Host;
import io.kubegraft.view.run.Progress;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;

/// Signs a CA's certificate anew where its key is.
record CaExtension(Host host, CertificateAction.Extend action) implements Work {

  @Override
  public String act(Progress progress) {
    TrustFiles files = new TrustFiles(host);
    try {
      X509Certificate next =
          CaCertificates.extended(
              inFile(),
              Instant.now().plus(Duration.ofDays(action.days())),
              Elsewhere.on(host, action.key()));
      LongerCas.put(files, next, place -> place.path().equals(action.ca().path()));
      return "valid until " + HostCertificate.time(next.getNotAfter().toInstant().getEpochSecond());
    } catch (GeneralSecurityException | IOException e) {
      throw files.failure(
          Code.CERTIFICATE_RENEWAL, action.ca().path() + " was not extended: " + e.getMessage());
    }
  }

  private X509Certificate inFile() {
    return LongerCas.read(host, action.ca());
  }

  @Override
  public void verify(Progress progress) {
    if (inFile()
        .getNotAfter()
        .toInstant()
        .isBefore(Instant.now().plus(Duration.ofDays(action.days() - 1)))) {
      throw new TrustFiles(host)
          .failure(Code.CERTIFICATE_RENEWAL, action.ca().path() + " expires no later than before");
    }
  }
}

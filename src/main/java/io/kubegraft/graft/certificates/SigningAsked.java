package io.kubegraft.graft.certificates;

import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.cluster.certificates.HostCertificates;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.call.Certificates;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import io.kubegraft.view.run.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;

/// Writes the request for a certificate's successor. Its key waits on the host, beside the old one;
/// done again, it asks for the same key.
record SigningAsked(Host host, CertificateAction.Ask action) implements Work {

  private static final String NEXT = ".kubegraft-next";

  @Override
  public String act(Progress progress) {
    TrustFiles files = new TrustFiles(host);
    HostCertificates found = read();
    HostCertificate old =
        found
            .of(action.use())
            .filter(it -> it.path().equals(action.path()))
            .findFirst()
            .orElseThrow(
                () -> files.failure(Code.CERTIFICATE_RENEWAL, action.path() + " no longer exists"));
    // Apart from the directory of a batch, which another step on this host may delete.
    String directory = CertificateFiles.FOLDER + "-" + Path.of(action.file()).getFileName();
    try {
      X509Certificate ca =
          found
              .issuerOf(old)
              .flatMap(it -> TrustFiles.ca(it.encoded(), action.ca()))
              .filter(_ -> old.subject().equals(action.subject()))
              .orElseThrow(() ->
                  new GeneralSecurityException(action.path() + " has changed since the plan"));
      String next = old.keyPath() + NEXT;
      files.keyBeside(
          old.keyPath(), NEXT, CertificateProbe.chain(old.encoded()).getFirst().getPublicKey());
      byte[] signed =
          new Reissue(old, action.worker(), SuccessorKey.on(host, old, directory, next), List.of())
              .request(ca, Elsewhere.on(host, next));
      Path file = Path.of(action.file()).toAbsolutePath();
      Files.createDirectories(file.resolveSibling(".").normalize());
      Files.writeString(file, Certificates.pem("CERTIFICATE REQUEST", signed));
      return action.file();
    } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
      throw files.failure(
          Code.CERTIFICATE_RENEWAL, action.file() + " was not written: " + e.getMessage());
    } finally {
      host.run("rm -rf " + Shell.word(directory), Duration.ofMinutes(2));
    }
  }

  private HostCertificates read() {
    return CertificateProbe.read(host, List.of(action.path()));
  }

  @Override
  public void verify(Progress progress) {
    if (!read().trust().requested().containsKey(action.path())) {
      throw new TrustFiles(host)
          .failure(
              Code.CERTIFICATE_RENEWAL,
              "there is no pending key for the signed certificate of " + action.file());
    }
  }
}

package io.kubegraft.graft.certificates;

import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.observe.call.Certificates;
import io.kubegraft.observe.call.Digests;
import io.kubegraft.plan.step.TrustAction;
import io.kubegraft.plan.step.TrustAction.Pair;
import io.kubegraft.problem.Code;
import io.kubegraft.remote.Host;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;

/// Puts the old key and the new one beside the one in use. One host makes the new one; to the
/// others it goes through this process's memory. What lies on the first host already stays: hosts
/// may trust it by now.
record NewKeys(Host host, Host donor, TrustAction.Keys action, Rotation rotation) {

  void run() {
    TrustFiles files = new TrustFiles(host);
    Pair own = action.own();
    String from = rotation.what().from();
    String to = rotation.what().to();
    files.run("beside_once \"$1\" \"$2\" <\"$1\"", List.of(own.key(), from));
    if (own.equals(action.donor())) {
      try {
        make(files, own, from, to);
      } catch (GeneralSecurityException | IOException e) {
        throw files.failure(Code.ROTATION, "no new key was generated: " + e.getMessage());
      }
      return;
    }
    TrustFiles there = new TrustFiles(donor);
    for (String end : own.path().isEmpty() ? List.of(to) : List.of(from, to)) {
      files.writeBeside(own.key(), end, there.text(action.donor().key() + end));
      if (!own.path().isEmpty()) {
        files.writeBeside(own.path(), end, there.text(action.donor().path() + end));
      }
    }
  }

  private void make(TrustFiles files, Pair own, String from, String to)
      throws GeneralSecurityException, IOException {
    if (rotation.what() == Rotated.ENCRYPTION_KEY) {
      // Kubespray decodes it to text, and encodes that again.
      files.run(
          "openssl rand -base64 24 | tr -d '\\n' | base64 | beside_once \"$1\" \"$2\"",
          List.of(own.key(), to));
      return;
    }
    PublicKey old =
        TrustFiles.publicKey(files.run("public_of <\"$1\" | grep .", List.of(own.key() + from)));
    PublicKey next = files.keyBeside(own.key(), to, old);
    if (!rotation.what().isCa()) {
      files.writeBeside(own.path(), from, Certificates.pem("PUBLIC KEY", old.getEncoded()));
      files.writeBeside(own.path(), to, Certificates.pem("PUBLIC KEY", next.getEncoded()));
    } else if (host.read(own.path() + to).isEmpty()) {
      X509Certificate ca =
          TrustFiles.ca(files.encoded(own.path()), Digests.sha256(old.getEncoded()))
              .orElseThrow(() ->
                  new GeneralSecurityException(
                      own.key() + from + " is not the key of " + own.path()));
      files.writeBeside(own.path(), from, Certificates.pem(List.of(ca)));
      files.writeBeside(
          own.path(),
          to,
          Certificates.pem(
              List.of(
                  CaCertificates.successor(
                      ca,
                      rotation.id(),
                      next,
                      Instant.now(),
                      Elsewhere.on(host, own.key() + to)))));
    }
  }
}

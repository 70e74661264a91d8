package io.kubegraft.graft.certificates;

import io.kubegraft.cluster.HostCertificate;
import io.kubegraft.cluster.HostCertificates;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.call.Certificates;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.problem.Code;
import io.kubegraft.remote.Host;
import io.kubegraft.view.run.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.pkcs.PKCS10CertificationRequestBuilder;

/// Writes the request for a certificate's successor. Its key waits on the host, beside the old one;
/// done again, it asks for the same key.
record SigningAsked(Host host, CertificateAction.Ask action) implements Work {

  private static final String NEXT = ".kubegraft-next";

  @Override
  public String act(Progress progress) {
    TrustFiles files = new TrustFiles(host);
    HostCertificate old =
        read()
            .of(action.use())
            .filter(it -> it.path().equals(action.path()))
            .findFirst()
            .orElseThrow(() ->
                files.failure(Code.CERTIFICATE_RENEWAL, action.path() + " is no longer there"));
    X509Certificate last = CertificateProbe.chain(old.encoded()).getFirst();
    try {
      PublicKey key = files.keyBeside(old.keyPath(), NEXT, last.getPublicKey());
      X509CertificateHolder said = new X509CertificateHolder(last.getEncoded());
      ExtensionsGenerator extensions = new ExtensionsGenerator();
      for (ASN1ObjectIdentifier id :
          List.of(
              Extension.subjectAlternativeName, Extension.keyUsage, Extension.extendedKeyUsage)) {
        Optional.ofNullable(said.getExtension(id)).ifPresent(extensions::addExtension);
      }
      var request =
          new PKCS10CertificationRequestBuilder(
              said.getSubject(), SubjectPublicKeyInfo.getInstance(key.getEncoded()));
      if (!extensions.isEmpty()) {
        request.addAttribute(
            PKCSObjectIdentifiers.pkcs_9_at_extensionRequest, extensions.generate());
      }
      byte[] signed =
          request.build(new Elsewhere(key, Elsewhere.on(host, old.keyPath() + NEXT))).getEncoded();
      Path file = Path.of(action.file()).toAbsolutePath();
      Files.createDirectories(file.resolveSibling(".").normalize());
      Files.writeString(file, Certificates.pem("CERTIFICATE REQUEST", signed));
      return action.file();
    } catch (GeneralSecurityException | IOException e) {
      throw files.failure(
          Code.CERTIFICATE_RENEWAL, action.file() + " was not written: " + e.getMessage());
    }
  }

  private HostCertificates read() {
    return CertificateProbe.read(host, List.of(action.path()));
  }

  @Override
  public void verify(Progress progress) {
    if (!read().trust().requested().containsKey(action.path())) {
      throw new TrustFiles(host)
          .failure(Code.CERTIFICATE_RENEWAL, "no key waits for the answer to " + action.file());
    }
  }
}

package io.kubegraft.graft.certificates;

import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.cluster.certificates.HostTrust.Place;
import io.kubegraft.graft.step.ManagedFile;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.observe.call.Certificates;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;

/// A host's copies of CAs, the keys beside them, and its marks.
record TrustFiles(Host host) {

  private static final Duration LIMIT = Duration.ofMinutes(2);

  /// @param function of trust.sh
  String call(String function, List<String> arguments) {
    return run(function + " \"$@\"", arguments);
  }

  String run(String lines, List<String> arguments) {
    return host.must(
        Script.of("change whom it trusts", "graft/certificates/trust.sh")
            .arguments(arguments)
            .then(lines),
        LIMIT);
  }

  /// Changes the list of CAs in each of these places.
  void change(Stream<Place> places, UnaryOperator<List<X509Certificate>> how) {
    List<Place> all = places.toList();
    for (Place place : all) {
      List<X509Certificate> old = CertificateProbe.chain(place.encoded());
      List<X509Certificate> next = how.apply(old);
      if (!next.equals(old)) {
        call("trust", List.of(place.path(), place.encoded(), Certificates.encoded(next)));
      }
    }
    if (all.stream().anyMatch(Place::isOfTheSystem)) {
      call("system_trusts_anew", List.of());
    }
  }

  /// Clears the folder of a member's certificate of those that a dropped CA has signed.
  ///
  /// @param client the API server's, if the host has one
  void sweep(String member, X509Certificate dropped, Optional<HostCertificate> client) {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                member.substring(0, member.lastIndexOf('/')),
                Certificates.encoded(List.of(dropped))));
    client.ifPresent(it -> arguments.addAll(List.of(it.path(), it.keyPath())));
    call("sweep", arguments);
  }

  /// Those of these CAs that a server names in a handshake.
  List<X509Certificate> trustedAt(String address, List<X509Certificate> cas) {
    List<String> arguments = new ArrayList<>(List.of(address));
    cas.forEach(ca -> arguments.add(Certificates.encoded(List.of(ca))));
    List<String> answers = call("accepts", arguments).lines().toList();
    return IntStream.range(0, cas.size())
        .filter(n -> answers.get(n).equals("yes"))
        .mapToObj(cas::get)
        .toList();
  }

  /// Of those with this key in a PEM text, the one that lasts longest.
  static Optional<X509Certificate> ca(String encoded, String publicKey) {
    return CertificateProbe.chain(encoded).stream()
        .filter(it -> CertificateProbe.digest(it).equals(publicKey))
        .max(Comparator.comparing(X509Certificate::getNotAfter));
  }

  String text(String path) {
    return new ManagedFile(host, path, Code.ROTATION).text();
  }

  String encoded(String path) {
    return Base64.getEncoder().encodeToString(text(path).getBytes(StandardCharsets.UTF_8));
  }

  /// With the owner and mode of the file itself.
  void writeBeside(String path, String end, String text) {
    host.write(path + end, text.getBytes(StandardCharsets.UTF_8), host.modeOf(path));
  }

  /// Makes a key beside another one, unless it is there.
  ///
  /// @param like a key of the same kind
  PublicKey keyBeside(String path, String end, PublicKey like)
      throws GeneralSecurityException, IOException {
    List<String> arguments = new ArrayList<>(List.of(path, end));
    arguments.addAll(
        Reissue.keyOptions(like)
            .orElseThrow(() -> new GeneralSecurityException("its key is neither RSA nor ECDSA")));
    return publicKey(call("key_beside", arguments));
  }

  static PublicKey publicKey(String base64) throws IOException {
    return new JcaPEMKeyConverter()
        .getPublicKey(SubjectPublicKeyInfo.getInstance(Base64.getMimeDecoder().decode(base64)));
  }

  StepException failure(Code code, String what) {
    return new StepException(code, host.name() + ": " + what, Next.kubegraft("certs").thenApply());
  }
}

package io.kubegraft.observe.host;

import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.cluster.certificates.HostCertificate.Shown;
import io.kubegraft.cluster.certificates.HostCertificates;
import io.kubegraft.cluster.certificates.HostTrust;
import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.cluster.value.HostAnswers;
import io.kubegraft.cluster.value.Reported;
import io.kubegraft.observe.call.Certificates;
import io.kubegraft.observe.call.Digests;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.remote.Script;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;

/// Reads a host's certificates: one script, one round trip, and no need of the API.
public final class CertificateProbe {
  private static final Duration LIMIT = Duration.ofSeconds(90);
  private static final Set<String> ADMINS = Set.of("kubernetes-admin", "kubernetes-super-admin");

  private final Map<String, List<List<String>>> facts;
  private final List<X509Certificate> cas;

  private CertificateProbe(String output) {
    this.facts =
        output
            .lines()
            .map(line -> List.of(line.split("\t", -1)))
            .collect(Collectors.groupingBy(List::getFirst));
    this.cas =
        lines("certificate", 7)
            .filter(line -> line.get(1).equals("ca"))
            .flatMap(line -> chain(line.get(4)).stream())
            .toList();
  }

  public static CertificateSurvey survey(Fleet fleet, List<String> hosts, int forks) {
    return survey(fleet, hosts, forks, CertificateProbe::read);
  }

  /// Without keys, and without what servers show: a server that hangs keeps nobody waiting.
  public static CertificateSurvey ofFiles(Fleet fleet, List<String> hosts, int forks) {
    return survey(fleet, hosts, forks, host -> read(host, List.of()));
  }

  private static CertificateSurvey survey(
      Fleet fleet, List<String> hosts, int forks, Function<Host, HostCertificates> reading) {
    HostAnswers<HostCertificates> answers = Answered.of(fleet, hosts, forks, reading);
    return new CertificateSurvey(Instant.now().getEpochSecond(), answers.read(), answers.unread());
  }

  public static HostCertificates read(Host host) {
    return read(host, "");
  }

  /// Quicker: keys, servers and readers are looked at only for these files and static pods.
  public static HostCertificates read(Host host, List<String> paths) {
    return read(
        host,
        paths.stream().map(path -> "<" + path + ">").collect(Collectors.joining("", "-", "")));
  }

  private static HostCertificates read(Host host, String only) {
    String output =
        host.must(
            Script.of("read the certificates", "observe/host/certificates.sh").with("only", only),
            LIMIT);
    long now = Instant.now().getEpochSecond();
    CertificateProbe probe = new CertificateProbe(output);
    long clock =
        probe
            .numbers("end")
            .findFirst()
            .orElseThrow(() ->
                new RemoteException(
                    host.name(),
                    RemoteException.Kind.COMMAND,
                    host.name() + ": the script that reads the certificates did not finish",
                    Next.on(host.name(), "date +%s").as("must print a number")));
    return probe.found(clock - now);
  }

  /// Of the cluster's CA, as its API would tell it; empty if no control plane was read.
  public static String fingerprint(CertificateSurvey survey) {
    return survey.controlPlanes().stream()
        .flatMap(host -> survey.of(host).trust().places().stream())
        .filter(place -> place.path().equals("/etc/kubernetes/admin.conf"))
        .flatMap(place -> Fingerprint.ofBase64Pem(place.encoded()).stream())
        .findFirst()
        .orElse("");
  }

  /// The certificates of a PEM text in base64; none if it is damaged.
  public static List<X509Certificate> chain(String encoded) {
    try {
      return Certificates.in(
          new String(Base64.getDecoder().decode(encoded), StandardCharsets.ISO_8859_1), "");
    } catch (IllegalArgumentException | ObserveException _) {
      return List.of();
    }
  }

  private HostCertificates found(long skew) {
    List<HostCertificate> all = new ArrayList<>();
    List<String> damaged = new ArrayList<>();
    lines("damaged", 3).forEach(line -> damaged.add(Reported.line(line.get(2))));
    for (List<String> line : lines("certificate", 7).toList()) {
      CertificateUse use = CertificateUse.of(line.get(1));
      List<X509Certificate> chain = chain(line.get(4));
      if (chain.isEmpty() && use != CertificateUse.ADMIN_COPY) {
        damaged.add(Reported.line(line.get(2)));
      }
      chain.stream()
          .limit(use == CertificateUse.CA ? chain.size() : 1)
          .map(one -> of(use, line.get(2), line.get(3), line.get(4), one, line.get(5), line.get(6)))
          // A home folder may have kubeconfigs of other clusters, and of people.
          .filter(it ->
              use != CertificateUse.ADMIN_COPY
                  || (it.issuer().isPresent() && ADMINS.contains(it.name())))
          .forEach(all::add);
    }
    lines("shows", 4)
        .filter(line -> line.get(1).isEmpty())
        .flatMap(line -> chain(line.get(3)).stream().limit(1))
        .map(one -> of(CertificateUse.APISERVER_LOOPBACK, "", "", "", one, "", ""))
        .forEach(all::add);
    HostTrust trust = trust();
    all.addAll(shorterCopies(trust, all));
    // Of several users in one kubeconfig, the one that kubeadm has put there.
    all.sort(
        Comparator.comparing(HostCertificate::use)
            .thenComparing(it -> !ADMINS.contains(it.name()) && !it.name().startsWith("system:")));
    Set<String> files = new HashSet<>();
    all.removeIf(it -> it.use() != CertificateUse.CA && !files.add(it.path()));
    return new HostCertificates(
        all,
        damaged,
        lines("started", 3)
            .collect(Collectors.toMap(line -> line.get(1), line -> Long.parseLong(line.get(2)))),
        lines("unelected", 2).map(List::getLast).collect(Collectors.toSet()),
        lines("mounts", 3)
            .collect(
                Collectors.toMap(
                    line -> Reported.word(line.get(1)),
                    line -> Reported.line(line.get(2)),
                    (first, _) -> first)),
        skew,
        word("hostname"),
        word("kubelet"),
        facts.containsKey("openssl"),
        numbers("free").min().orElse(Long.MAX_VALUE),
        trust);
  }

  /// In kubeconfigs, of a CA that somebody has extended only in its file.
  private List<HostCertificate> shorterCopies(HostTrust trust, List<HostCertificate> listed) {
    List<HostCertificate> files =
        listed.stream().filter(it -> it.use() == CertificateUse.CA).toList();
    return trust.places().stream()
        .filter(place ->
            !place.isSpare() && files.stream().noneMatch(ca -> ca.path().equals(place.path())))
        .flatMap(place ->
            chain(place.encoded()).stream()
                .filter(one ->
                    files.stream()
                        .anyMatch(
                            ca -> ca.publicKey().equals(digest(one)) && ca.ends() > ends(one)))
                .map(one -> of(CertificateUse.CA, place.path(), "", place.encoded(), one, "", "")))
        .toList();
  }

  private HostTrust trust() {
    return new HostTrust(
        places("trusts"),
        places("other-kubeconfig"),
        lines("mark", 2).map(List::getLast).collect(Collectors.toSet()),
        lines("root-ca", 2).map(line -> Reported.line(line.get(1))).findFirst().orElse(""),
        facts.containsKey("checks-kubelets"),
        lines("obstacle", 3)
            .collect(
                Collectors.toMap(
                    line ->
                        Stream.of(Rotated.values())
                            .filter(it -> it.id().equals(line.get(1)))
                            .findFirst()
                            .orElse(Rotated.CA),
                    line -> Reported.line(line.get(2)),
                    (first, _) -> first)),
        lines("requested", 3)
            .collect(
                Collectors.toMap(
                    line -> Reported.line(line.get(1)),
                    line -> Digests.sha256(Base64.getMimeDecoder().decode(line.get(2))),
                    (first, _) -> first)));
  }

  private List<HostTrust.Place> places(String fact) {
    return lines(fact, 3).map(line -> place(Reported.line(line.get(1)), line.get(2))).toList();
  }

  /// @param encoded a PEM text in base64
  public static HostTrust.Place place(String path, String encoded) {
    return new HostTrust.Place(
        path,
        encoded,
        chain(encoded).stream()
            .collect(
                Collectors.toMap(CertificateProbe::digest, CertificateProbe::ends, Math::max)));
  }

  /// @param publics of the keys in its key's file
  /// @param aside the certificates that a renewal has put aside
  private HostCertificate of(
      CertificateUse use,
      String path,
      String keyPath,
      String encoded,
      X509Certificate one,
      String publics,
      String aside) {
    byte[] key = one.getPublicKey().getEncoded();
    return new HostCertificate(
        use,
        Reported.line(path),
        Reported.line(keyPath),
        encoded,
        name(one),
        Certificates.groups(one).stream().map(Reported::line).collect(Collectors.toSet()),
        Certificates.names(one).stream().map(Reported::line).toList(),
        serial(one),
        one.getNotBefore().toInstant().getEpochSecond(),
        ends(one),
        digest(one),
        cas.stream().filter(ca -> isSignedBy(one, ca)).findFirst().map(CertificateProbe::digest),
        List.of(publics.split(",")).contains(Base64.getEncoder().encodeToString(key)),
        Stream.of(aside.split(","))
            .flatMap(old -> chain(old).stream().limit(1))
            .filter(old -> name(old).equals(name(one)))
            .findFirst()
            .map(CertificateProbe::ends),
        lines("shows", 4)
            .filter(line -> line.get(1).equals(path))
            .flatMap(line ->
                chain(line.get(3)).stream()
                    .limit(1)
                    .map(
                        shown -> new Shown(Reported.line(line.get(2)), serial(shown), ends(shown))))
            .toList());
  }

  public static boolean isSignedBy(X509Certificate one, X509Certificate ca) {
    try {
      one.verify(ca.getPublicKey());
      return true;
    } catch (GeneralSecurityException _) {
      return false;
    }
  }

  /// Its common name. Of several, Go takes the last, and so Kubernetes does.
  public static String name(X509Certificate one) {
    return Stream.of(X500Name.getInstance(one.getSubjectX500Principal().getEncoded()).getRDNs())
        .flatMap(part -> Stream.of(part.getTypesAndValues()))
        .filter(part -> part.getType().equals(BCStyle.CN))
        .reduce((_, last) -> last)
        .map(part -> Reported.line(part.getValue().toString()))
        .orElse("");
  }

  private static String serial(X509Certificate one) {
    return one.getSerialNumber().toString(16);
  }

  private static long ends(X509Certificate one) {
    return one.getNotAfter().toInstant().getEpochSecond();
  }

  /// Of its public key.
  public static String digest(X509Certificate one) {
    return Digests.sha256(one.getPublicKey().getEncoded());
  }

  /// A path with a tab or a line break in it makes a line of another length.
  private Stream<List<String>> lines(String fact, int parts) {
    return facts.getOrDefault(fact, List.of()).stream().filter(line -> line.size() == parts);
  }

  private LongStream numbers(String fact) {
    return lines(fact, 2)
        .map(List::getLast)
        .filter(it -> it.matches("\\d{1,18}"))
        .mapToLong(Long::parseLong);
  }

  private String word(String fact) {
    return lines(fact, 2).findFirst().map(line -> Reported.word(line.getLast())).orElse("");
  }
}

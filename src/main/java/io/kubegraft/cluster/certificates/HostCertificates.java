package io.kubegraft.cluster.certificates;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The certificates of one host, and what a renewal needs there.
///
/// @param damaged files that a program is told to read, and that have no certificate
/// @param started when the kubelet and the static pods began, by program, if they run
/// @param unelected controllers that run without a lease
/// @param mounts by the name of its manifest, the administrator's kubeconfig or the API server's
///   certificate that another static pod has
/// @param skew its clock minus ours, in seconds
/// @param hostname as leases name their holder
/// @param kubelet its version; empty without one
/// @param freeKb on the fullest of the disks that have certificates
public record HostCertificates(
    List<HostCertificate> all,
    List<String> damaged,
    Map<String, Long> started,
    Set<String> unelected,
    Map<String, String> mounts,
    long skew,
    String hostname,
    String kubelet,
    boolean hasOpenssl,
    long freeKb,
    HostTrust trust) {
  /// New certificates begin twice as long ago.
  public static final long MOST_SKEW = 300;

  private static final String KUBE_VIP = "kube-vip";

  public HostCertificates {
    all = List.copyOf(all);
    damaged = List.copyOf(damaged);
    started = Map.copyOf(started);
    unelected = Set.copyOf(unelected);
    mounts = Map.copyOf(mounts);
  }

  public Stream<HostCertificate> of(CertificateUse use) {
    return all.stream().filter(it -> it.use() == use);
  }

  public boolean isControlPlane() {
    return of(CertificateUse.APISERVER).findAny().isPresent();
  }

  /// A control plane, or a member of etcd.
  public boolean isCore() {
    return isControlPlane() || of(CertificateUse.ETCD_SERVER).findAny().isPresent();
  }

  public boolean isDown(long now) {
    return all.stream()
        .filter(it -> it.use().isVital())
        .anyMatch(it ->
            it.isOrWasInvalid(now) || it.issuer().filter(ca -> hasExpired(ca, now)).isPresent());
  }

  /// Whether a program here may have a copy of this CA that has expired.
  public boolean hasExpired(String ca, long now) {
    return trust.marks().contains(HostTrust.expired(ca))
        || trust.places().stream()
            .filter(place -> !place.isSpare())
            .anyMatch(place -> place.ends().getOrDefault(ca, now + 1) <= now);
  }

  /// The first of those that are this very certificate.
  public HostCertificate original(HostCertificate certificate) {
    return all.stream()
        .filter(it ->
            it.serial().equals(certificate.serial()) && it.encoded().equals(certificate.encoded()))
        .filter(it -> it.equals(certificate) || certificate.use() == CertificateUse.ADMIN_COPY)
        .findFirst()
        .orElse(certificate);
  }

  /// Why a new key must not go into its key's file.
  public Optional<String> sharesKey(HostCertificate certificate) {
    return all.stream()
        .filter(it ->
            it.keyPath().equals(certificate.keyPath()) && !it.path().equals(certificate.path()))
        .findFirst()
        .map(other ->
            "%s is the key of both %s and %s. Give each component its own copy"
                .formatted(certificate.keyPath(), certificate.path(), other.path()));
  }

  /// The CA that a rotation keeps under a name with this end.
  public Optional<HostCertificate> copy(String end) {
    return of(CertificateUse.CA).filter(ca -> ca.path().endsWith(end)).findFirst();
  }

  /// The file of one of these CAs that has its key beside it.
  public Optional<HostCertificate> signing(Collection<String> publicKeys) {
    return of(CertificateUse.CA)
        .filter(ca -> ca.hasKey() && !ca.isOfARotation() && publicKeys.contains(ca.publicKey()))
        .findFirst();
  }

  /// The CA that has signed it; of two with the same key, the one that lasts longer.
  public Optional<HostCertificate> issuerOf(HostCertificate certificate) {
    return of(CertificateUse.CA)
        .filter(ca -> certificate.issuer().equals(Optional.of(ca.publicKey())))
        .max(Comparator.comparingLong(HostCertificate::ends));
  }

  /// A bundle may have a CA on which no certificate here depends, or one twice.
  public boolean isNeeded(HostCertificate certificate) {
    return certificate.use() != CertificateUse.CA
        || (!certificate.isOfARotation()
            && all.stream()
                .anyMatch(it ->
                    it.use() != CertificateUse.CA
                        && it.issuer().equals(Optional.of(certificate.publicKey())))
            && of(CertificateUse.CA)
                .filter(ca ->
                    ca.path().equals(certificate.path())
                        && ca.publicKey().equals(certificate.publicKey()))
                .noneMatch(ca -> ca.ends() > certificate.ends()));
  }

  /// The static pod that reads it only when it starts.
  public Optional<String> reader(HostCertificate certificate) {
    return certificate.path().equals(mounts.get(KUBE_VIP))
        ? Optional.of(KUBE_VIP)
        : certificate.use().reader();
  }

  /// As after `kubeadm certs renew` without a restart.
  public boolean isNewerThanItsReader(HostCertificate certificate, long now) {
    return reader(certificate)
        .map(started::get)
        .filter(start -> start < issued(certificate, now))
        .isPresent();
  }

  /// Older versions of kubeadm let a certificate begin with its CA, and end after a year.
  private long issued(HostCertificate certificate, long now) {
    long yearBefore = certificate.ends() - 365 * HostCertificate.DAY;
    boolean withCa =
        issuerOf(certificate).filter(ca -> ca.begins() == certificate.begins()).isPresent();
    return withCa && yearBefore <= now ? yearBefore : certificate.begins();
  }

  /// Whether its API server and its member of etcd answer a handshake, as far as it has them.
  public boolean serves() {
    return Stream.concat(of(CertificateUse.APISERVER), of(CertificateUse.ETCD_SERVER))
        .noneMatch(it -> it.shown().isEmpty());
  }

  /// Its name in the cluster, as its kubelet's certificate has it.
  public Optional<String> node() {
    return of(CertificateUse.KUBELET_CLIENT)
        .map(HostCertificate::name)
        .filter(name -> name.startsWith("system:node:"))
        .map(name -> name.substring("system:node:".length()))
        .findFirst();
  }

  /// How its clock differs from ours, if that is too much to judge or sign a certificate by.
  public Optional<String> wrongClock() {
    long off = Math.abs(skew);
    String much =
        off >= 2 * HostCertificate.DAY ? off / HostCertificate.DAY + " days" : off / 60 + " min";
    return off <= MOST_SKEW
        ? Optional.empty()
        : Optional.of(
            "its clock is %s %s this machine's".formatted(much, skew > 0 ? "ahead of" : "behind"));
  }
}

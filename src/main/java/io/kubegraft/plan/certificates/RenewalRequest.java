package io.kubegraft.plan.certificates;

import io.kubegraft.cluster.certificates.Answer;
import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.plan.step.Eviction;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What the operator asks of `certs renew`.
///
/// @param within only what ends within so many seconds
/// @param days for which new certificates are valid
/// @param names for the API servers' certificates to have, too
/// @param requests for certificates whose CA is elsewhere
public record RenewalRequest(
    Optional<Long> within,
    Optional<Long> days,
    List<String> names,
    Optional<LongerCas> extension,
    Optional<Requests> requests) {

  /// @param days for which CAs are to be valid from now
  public record LongerCas(long days, Eviction eviction) {}

  /// @param folder where kubegraft runs
  /// @param answers that lie there, by {@link Answer#name}
  public record Requests(String folder, Map<String, Answer> answers) {}

  public static final RenewalRequest ALL =
      new RenewalRequest(Optional.empty(), Optional.empty(), List.of());

  static final RenewalRequest EXPIRED =
      new RenewalRequest(Optional.of(0L), Optional.empty(), List.of());

  /// As kubeadm's.
  private static final long USUAL_DAYS = 365;

  /// As Kubespray's. No upgrade renews these.
  private static final long KUBESPRAYS_ETCD_DAYS = 36_500;

  /// A kubelet must restart for a new serving certificate, so that one is not renewed early.
  private static final long KUBELETS = 90 * HostCertificate.DAY;

  public RenewalRequest {
    names = List.copyOf(names);
  }

  public RenewalRequest(Optional<Long> within, Optional<Long> days, List<String> names) {
    this(within, days, names, Optional.empty(), Optional.empty());
  }

  public RenewalRequest answered(Map<String, Answer> answers) {
    return new RenewalRequest(
        within, days, names, extension, requests.map(it -> new Requests(it.folder(), answers)));
  }

  /// None that would gain nothing. What a run has renewed in the last day is not renewed again, so
  /// that one which was interrupted is continued.
  boolean wants(HostCertificate certificate, long now) {
    if (!certificate.isValid(now) || certificate.replaces().isPresent()) {
      return true;
    }
    long life = days.orElse(USUAL_DAYS) * HostCertificate.DAY;
    if (within.isPresent()) {
      return certificate.isDueWithin(Math.min(within.get(), life), now);
    }
    long ahead =
        certificate.use() == CertificateUse.KUBELET_SERVING ? Math.min(KUBELETS, life) : life;
    return names.isEmpty()
        && extension.isEmpty()
        && certificate.isDueWithin(ahead, now)
        && !isFresh(certificate, now);
  }

  private boolean isFresh(HostCertificate certificate, long now) {
    long yesterday = now - HostCertificate.DAY;
    return certificate.use() == CertificateUse.APISERVER_LOOPBACK
        ? certificate.begins() >= yesterday
        : certificate.isOfKubegraftSince(yesterday)
            && certificate.stops() > yesterday + asked(certificate) * HostCertificate.DAY;
  }

  /// No fewer than it has left.
  long daysOf(HostCertificate certificate, long now) {
    long left =
        certificate.begins() > now
            ? 0
            : Math.ceilDiv(certificate.ends() - now, HostCertificate.DAY);
    return Math.max(left, asked(certificate));
  }

  private long asked(HostCertificate certificate) {
    return days.orElse(isOfKubespraysEtcd(certificate) ? KUBESPRAYS_ETCD_DAYS : USUAL_DAYS);
  }

  static boolean isOfKubespraysEtcd(HostCertificate certificate) {
    return certificate.use().isOfEtcd()
        && certificate.path().matches(".*/(member|admin|node)-[^/]+\\.pem");
  }
}

package io.kubegraft.graft.certificates;

import io.kubegraft.cluster.certificates.HostCertificates;
import io.kubegraft.cluster.certificates.HostTrust;
import io.kubegraft.cluster.certificates.HostTrust.Place;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.plan.step.CaReaders;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.plan.step.CertificateAction.Batch;
import io.kubegraft.plan.step.CertificateAction.Longer;
import io.kubegraft.problem.Code;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import io.kubegraft.view.run.Progress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Puts longer certificates of CAs in the place of a host's copies. Its marks stay until the
/// programs have read them.
///
/// @param loading restarts those programs
record LongerCas(Fleet fleet, Host host, List<Longer> cas, Consumer<Progress> loading)
    implements Work {

  /// While nothing can be asked. Restarting the kubelet ends its wait for pods that have failed.
  static Work atOnce(Fleet fleet, Host host, CertificateAction.Rescue action) {
    CaReaders readers = action.readers();
    SequencedSet<String> restarts = new LinkedHashSet<>(readers.all());
    if (restarts.contains(Batch.KUBELET)) {
      restarts.addLast(Batch.KUBELET);
    }
    return new LongerCas(
        fleet,
        host,
        action.cas(),
        progress -> {
          if (readers.etcd()) {
            // It is ready only when the others are back, too.
            host.must(
                "[ ! -r /etc/etcd.env ] || { systemctl reset-failed etcd.service; systemctl restart --no-block etcd.service; }",
                Duration.ofMinutes(1));
          }
          new Programs(host).restartUnverified(restarts, progress);
        });
  }

  static X509Certificate read(Host host, Longer ca) {
    TrustFiles files = new TrustFiles(host);
    return TrustFiles.ca(files.encoded(ca.path()), ca.publicKey())
        .orElseThrow(
            () -> files.failure(Code.CERTIFICATE_RENEWAL, ca.path() + " now has a different CA"));
  }

  static void put(TrustFiles files, X509Certificate next, Predicate<Place> where) {
    String key = CertificateProbe.digest(next);
    HostCertificates has = CertificateProbe.read(files.host(), List.of());
    files.call(
        "mark",
        has.hasExpired(key, Instant.now().getEpochSecond())
            ? List.of(HostTrust.extending(key), HostTrust.expired(key))
            : List.of(HostTrust.extending(key)));
    files.change(
        has.trust().with(List.of(key)).filter(where),
        all ->
            all.stream()
                .map(old -> CaCertificates.isLonger(next, old) ? next : old)
                .distinct()
                .toList());
  }

  @Override
  public String act(Progress progress) {
    TrustFiles files = new TrustFiles(host);
    cas.forEach(ca -> put(files, read(fleet.host(ca.host()), ca), _ -> true));
    loading.accept(progress);
    files.call(
        "unmark",
        cas.stream()
            .flatMap(ca ->
                Stream.of(HostTrust.expired(ca.publicKey()), HostTrust.extending(ca.publicKey())))
            .toList());
    return "in place";
  }

  @Override
  public void verify(Progress progress) {
    HostTrust trust = CertificateProbe.read(host, List.of()).trust();
    for (Longer ca : cas) {
      long ends = read(fleet.host(ca.host()), ca).getNotAfter().toInstant().getEpochSecond();
      for (Place place : trust.places()) {
        if (place.ends().getOrDefault(ca.publicKey(), ends) < ends) {
          throw new TrustFiles(host)
              .failure(
                  Code.CERTIFICATE_RENEWAL,
                  "%s keeps its CA: the one in %s on %s has another subject or issuer"
                      .formatted(place.path(), ca.path(), ca.host()));
        }
      }
    }
  }
}

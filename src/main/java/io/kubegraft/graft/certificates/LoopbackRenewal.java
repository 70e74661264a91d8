package io.kubegraft.graft.certificates;

import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.graft.step.StaticPod;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.remote.Host;
import io.kubegraft.view.run.Progress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Restarts an API server, which then makes itself a new loopback certificate.
final class LoopbackRenewal implements Work {
  /// A kubelet waits up to five minutes before it starts a pod again that has ended often.
  private static final Duration LIMIT = Duration.ofMinutes(6);

  private final Host host;
  private List<String> before = List.of();

  LoopbackRenewal(Host host) {
    this.host = host;
  }

  @Override
  public String act(Progress progress) {
    before = serials();
    progress.at("restarting the API server");
    new StaticPod(host, StaticPod.API_SERVER).end();
    return "restarted";
  }

  @Override
  public void verify(Progress progress) {
    new Programs(host).awaitApiServer(LIMIT, this::missing, progress);
  }

  private Optional<String> missing() {
    return before.containsAll(serials())
        ? Optional.of("presents no new loopback certificate")
        : Optional.empty();
  }

  private List<String> serials() {
    return CertificateProbe.read(host, List.of(""))
        .of(CertificateUse.APISERVER_LOOPBACK)
        .map(HostCertificate::serial)
        .toList();
  }
}

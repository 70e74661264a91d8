package io.kubegraft.graft.certificates;

import io.kubegraft.graft.step.StaticPod;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.plan.step.CertificateAction.Batch;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Supplier;

/// The kubelet and the static pods of a host, which restart for a certificate, a CA or a key.
record Programs(Host host) {
  /// systemd itself gives a service 90 seconds to stop.
  private static final Duration TO_STOP = Duration.ofMinutes(2);

  private static final Duration PAUSE = Duration.ofMillis(300);

  /// @param names the kubelet last: it starts the others again
  void restart(Collection<String> names, Progress progress) {
    for (String program : names) {
      progress.at("restarting " + program);
      if (program.equals(Batch.KUBELET)) {
        host.must(
            "systemctl reset-failed kubelet.service; systemctl restart kubelet.service", TO_STOP);
      } else {
        new StaticPod(host, program).end();
      }
    }
  }

  /// Until its API server is ready.
  ///
  /// @param lacking what else is missing then, as the end of a sentence about that server
  void awaitApiServer(Duration limit, Supplier<Optional<String>> lacking, Progress progress) {
    try (LiveCluster cluster = LiveCluster.on(host)) {
      new Waiting(limit, PAUSE, progress)
          .until(
              () ->
                  Optional.of(cluster.api().ready())
                      .filter(ready -> !ready.isHealthy())
                      .map(ready -> "is " + ready.inWords())
                      .or(lacking)
                      .map(why -> host.name() + ": its API server " + why),
              Code.API_NOT_READY,
              Next.on(
                      host.name(),
                      "crictl ps -a --name kube-apiserver; journalctl -u kubelet -n 30")
                  .thenApply());
    }
  }
}

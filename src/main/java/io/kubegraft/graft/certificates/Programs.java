package io.kubegraft.graft.certificates;

import io.kubegraft.graft.step.Components;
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
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The kubelet and the static pods of a host, which restart for a certificate, a CA or a key.
record Programs(Host host) {
  private static final Duration PAUSE = Duration.ofMillis(300);

  /// The kubelet goes first, and must stay up: nothing else would start the static pods again. Its
  /// restart also resets their back-off.
  void restart(Collection<String> names, Progress progress) {
    if (names.contains(Batch.KUBELET)) {
      restartUnverified(List.of(Batch.KUBELET), progress);
      new Components(host).awaitStable(List.of(Batch.KUBELET), progress);
    }
    restartUnverified(
        names.stream().filter(name -> !name.equals(Batch.KUBELET)).toList(), progress);
  }

  /// In this order, for a host that is down: its kubelet may not stay up before later steps are
  /// done.
  void restartUnverified(Collection<String> names, Progress progress) {
    for (String program : names) {
      progress.at("restarting " + program);
      if (program.equals(Batch.KUBELET)) {
        new Components(host).restartKubelet();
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

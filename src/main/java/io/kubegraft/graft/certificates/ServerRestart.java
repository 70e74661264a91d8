package io.kubegraft.graft.certificates;

import io.kubegraft.graft.step.StaticPod;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.plan.step.CaReaders;
import io.kubegraft.plan.step.CertificateAction.Batch;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Restarts the member of etcd and the API server of one host, while all others serve.
///
/// @param gate gives what throws unless all API servers and etcd are healthy
/// @param member restarts it behind that gate, and says whether the API server went with it
public record ServerRestart(
    Host host,
    Supplier<Consumer<Progress>> gate,
    BiPredicate<Consumer<Progress>, Progress> member) {

  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final Duration PAUSE = Duration.ofMillis(300);

  void of(CaReaders readers, Progress progress) {
    if (!readers.etcd() && !readers.apiServer()) {
      return;
    }
    Consumer<Progress> all = gate.get();
    boolean done = readers.etcd() && member.test(all, progress);
    all.accept(progress);
    if (readers.apiServer() && !done) {
      apiServer(progress);
      all.accept(progress);
    }
  }

  /// With the kubelet: that would wait twice as long before each further start of the pod.
  void apiServer(Progress progress) {
    new CertificateFiles(
            _ -> host, host, new Batch(List.of(), List.of(StaticPod.API_SERVER, Batch.KUBELET)))
        .restart(progress);
    try (LiveCluster cluster = LiveCluster.on(host)) {
      new Waiting(LIMIT, PAUSE, progress)
          .until(
              () ->
                  Optional.of(cluster.api().ready())
                      .filter(ready -> !ready.isHealthy())
                      .map(ready -> host.name() + ": its API server is " + ready.inWords()),
              Code.API_NOT_READY,
              Next.on(
                      host.name(),
                      "crictl ps -a --name kube-apiserver; journalctl -u kubelet -n 30")
                  .thenApply());
    }
  }
}

package io.kubegraft.graft.certificates;

import io.kubegraft.graft.step.Components;
import io.kubegraft.graft.step.StaticPod;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.plan.step.CaReaders;
import io.kubegraft.plan.step.CertificateAction.Batch;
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

  void of(CaReaders readers, Progress progress) {
    if (!readers.etcd() && !readers.apiServer()) {
      return;
    }
    Consumer<Progress> all = gate.get();
    boolean done = readers.etcd() && member.test(all, progress);
    all.accept(progress);
    if (readers.apiServer() && done) {
      new Components(host).restartControllerManager(progress);
    } else if (readers.apiServer()) {
      apiServer(progress);
      all.accept(progress);
    }
  }

  /// With the kubelet: that would wait twice as long before each further start of the pod.
  void apiServer(Progress progress) {
    Programs programs = new Programs(host);
    programs.restart(List.of(StaticPod.API_SERVER, Batch.KUBELET), progress);
    programs.awaitApiServer(LIMIT, Optional::empty, progress);
    new Components(host).restartControllerManager(progress);
  }
}

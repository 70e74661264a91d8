package io.kubegraft.graft.etcd;

import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.etcd.EtcdApi;
import io.kubegraft.plan.step.EtcdAction.Preflight;
import io.kubegraft.plan.step.Step;
import io.kubegraft.remote.Host;
import java.time.Duration;
import java.util.List;

/// {@link LearnerPreflight} for every member-to-be before the first is added, so that what keeps
/// the third out doesn't leave etcd with two voters. Each is tried once more when its turn comes.
public final class EtcdPreflight implements Work {
  /// Longer than it takes to copy what a node needs.
  private static final Duration BUSY = Duration.ofMinutes(1);

  private final Host newcomer;
  private final EtcdApi etcd;
  private final Preflight action;
  private final InboundCheck inbound;

  public EtcdPreflight(Host newcomer, EtcdApi etcd, Preflight action, InboundCheck inbound) {
    this.newcomer = newcomer;
    this.etcd = etcd;
    this.action = action;
    this.inbound = inbound;
  }

  /// Who has been added is past it.
  @Override
  public boolean check() {
    String peerUrl = action.adding().peerUrl();
    return etcd.state().members().stream().anyMatch(member -> member.peerUrls().contains(peerUrl));
  }

  @Override
  public String act(Progress progress) {
    EtcdEnv env = EtcdPeerList.find(newcomer).orElse(EtcdEnv.KUBEADM);
    EtcdData data = EtcdData.of(newcomer, env);
    data.obstacle(false)
        .ifPresent(obstacle -> {
          throw obstacle;
        });
    List<String> untold =
        new LearnerPreflight(newcomer, env, data.folder(), inbound, BUSY)
            .demand(etcd.state(), progress);
    return untold.isEmpty() ? "disk and network passed" : Step.withNotes("disk passed", untold);
  }

  /// Nothing was changed.
  @Override
  public void verify(Progress progress) {}
}

package io.kubegraft.graft.etcd;

import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.etcd.EtcdApi;
import io.kubegraft.observe.etcd.EtcdStore;
import io.kubegraft.plan.etcd.QuorumRule;
import io.kubegraft.plan.etcd.SickMembers;
import io.kubegraft.plan.step.StoreAction;
import io.kubegraft.problem.Code;
import io.kubegraft.remote.Host;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/// Defragments one member, while all others serve and one of them leads.
///
/// @param servers throws unless all API servers are ready
public record MemberDefrag(
    Host host, EtcdApi etcd, StoreAction.Defrag action, Consumer<Work.Progress> servers)
    implements Work {
  /// Nobody is disturbed for less than a tenth; so a continued run passes over those that are done.
  @Override
  public boolean check() {
    return Optional.ofNullable(new EtcdStore(etcd).sizes(etcd.state()).get(action.id()))
        .filter(size -> size.used() > size.bytes() / 10 * 9)
        .isPresent();
  }

  @Override
  public String act(Progress progress) {
    new MemberRestart(etcd, action.id(), action.name(), servers)
        .prepare(_ -> Optional.empty(), progress);
    progress.at("defragmenting " + action.name());
    return new OwnStore(host).defragment(action.stopped());
  }

  @Override
  public void verify(Progress progress) {
    new Waiting(Duration.ofMinutes(5), Duration.ofMillis(250), progress)
        .until(
            () -> QuorumRule.mayRestart(etcd.state(), action.id()), Code.DEFRAG, SickMembers.DEEP);
    servers.accept(progress);
  }
}

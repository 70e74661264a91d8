package io.kubegraft.graft.etcd;

import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.observe.call.EtcdCallException;
import io.kubegraft.observe.etcd.EtcdApi;
import io.kubegraft.plan.etcd.QuorumRule;
import io.kubegraft.problem.Next;
import java.time.Duration;
import java.util.Optional;

/// Removes a member that has no vote, or never used it, from etcd's list.
final class IdleMember {
  private static final Duration LIMIT = Duration.ofSeconds(15);
  private static final Duration PAUSE = Duration.ofMillis(250);

  private IdleMember() {}

  /// @return why it stays, empty if it is gone
  static Optional<String> remove(EtcdApi etcd, String id, String peerUrl) {
    return new Waiting(LIMIT, PAUSE, (_, _, _) -> {})
        .stillMissing(() -> tried(etcd, id, peerUrl), Next.apply());
  }

  private static Optional<String> tried(EtcdApi etcd, String id, String peerUrl) {
    EtcdState state = etcd.state();
    if (!state.members().isEmpty()
        && state.members().stream().noneMatch(member -> member.id().equals(id))) {
      return Optional.empty();
    }
    return QuorumRule.mayTakeBack(state, id, peerUrl)
        .or(() -> {
          try {
            etcd.remove(state, id);
            return Optional.of("etcd has not confirmed it yet");
          } catch (EtcdCallException e) {
            return Optional.of(String.valueOf(e.getMessage()));
          }
        });
  }
}

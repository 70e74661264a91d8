package io.kubegraft.plan.etcd;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import java.util.Optional;

/// How etcd stands: how many of its voters are up, and how many more of them may fail.
///
/// @param up voters that answer
/// @param led whether one of them is the leader
public record EtcdFaultTolerance(int voters, int up, boolean led) {
  /// Empty where nobody tells who is a member.
  public static Optional<EtcdFaultTolerance> of(EtcdState state) {
    int voters = state.voters().size();
    return voters == 0
        ? Optional.empty()
        : Optional.of(
            new EtcdFaultTolerance(
                voters,
                (int) state.voters().stream().filter(EtcdMember::answers).count(),
                state.voters().stream().anyMatch(EtcdMember::leader)));
  }

  public int quorum() {
    return EtcdState.quorum(voters);
  }

  public boolean hasQuorum() {
    return up >= quorum();
  }

  /// How many more may fail; 0, too, where the quorum is lost.
  public int spare() {
    return Math.max(0, up - quorum());
  }

  private String count() {
    return up + " of " + voters + " voters " + (up == 1 ? "is up" : "are up");
  }

  /// What the quorum lacks.
  String lack() {
    return count() + " (quorum: " + quorum() + ")";
  }

  public String inWords() {
    if (voters == 1 && up == 1) {
      return "the only voter is up; no failure is tolerated";
    }
    if (!hasQuorum()) {
      return lack() + ": quorum is lost";
    }
    if (!led) {
      return count() + ", but there is no leader; an election takes a few seconds";
    }
    return lack() + ", " + (spare() == 0 ? "none may fail" : spare() + " may fail");
  }
}

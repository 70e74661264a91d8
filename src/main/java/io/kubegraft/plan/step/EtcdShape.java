package io.kubegraft.plan.step;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;

/// How many vote in etcd and how many learn: what a membership change leads from and to.
///
/// @param down voters that are not known to be healthy, or never started: who is down already has
///   used up a failure
public record EtcdShape(int voters, int learners, int down) {
  /// All voters are up.
  public EtcdShape(int voters, int learners) {
    this(voters, learners, 0);
  }

  public static EtcdShape of(EtcdState state) {
    int voters = state.voters().size();
    long up = state.voters().stream().filter(EtcdShape::isUp).count();
    return new EtcdShape(voters, state.members().size() - voters, Math.toIntExact(voters - up));
  }

  /// Whether a voter counts for the quorum now.
  public static boolean isUp(EtcdMember voter) {
    return !voter.name().isEmpty() && voter.health().isHealthy();
  }

  public int up() {
    return voters - down;
  }

  /// How many voters must be up: more than half.
  public int quorum() {
    return EtcdState.quorum(voters);
  }

  /// How many more voters may fail.
  public int tolerance() {
    return Math.max(0, up() - quorum());
  }

  public EtcdShape withLearner() {
    return new EtcdShape(voters, learners + 1, down);
  }

  public EtcdShape promoted() {
    return new EtcdShape(voters + 1, learners - 1, down);
  }

  /// With a voter up that had never started.
  public EtcdShape started() {
    return new EtcdShape(voters, learners, Math.max(0, down - 1));
  }

  public EtcdShape without(EtcdMember member) {
    return member.learner()
        ? new EtcdShape(voters, learners - 1, down)
        : new EtcdShape(voters - 1, learners, isUp(member) ? down : down - 1);
  }

  /// Who is there: `2 voters and 1 learner`, `3 voters, 1 down`.
  public String members() {
    return voters
        + (voters == 1 ? " voter" : " voters")
        + (learners == 0 ? "" : " and " + learners + (learners == 1 ? " learner" : " learners"))
        + (down == 0 ? "" : ", " + down + (learners == 0 ? " down" : " of the voters down"));
  }

  /// What they bear: `quorum 2, tolerates no failure`.
  public String bearing() {
    if (up() < quorum()) {
      return "quorum " + quorum() + ", which is lost";
    }
    return "quorum "
        + quorum()
        + ", tolerates "
        + (tolerance() == 0
            ? "no failure"
            : tolerance() + (tolerance() == 1 ? " failure" : " failures"));
  }

  public String inWords() {
    return members() + ", " + bearing();
  }

  /// What an even number of voters comes to.
  public String noSaferInWords() {
    return "etcd would have "
        + inWords()
        + ": no safer than with "
        + (voters - 1)
        + (voters == 2 ? " voter" : " voters");
  }
}

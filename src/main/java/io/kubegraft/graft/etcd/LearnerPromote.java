package io.kubegraft.graft.etcd;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.call.EtcdCallException;
import io.kubegraft.observe.etcd.EtcdApi;
import io.kubegraft.plan.etcd.QuorumRule;
import io.kubegraft.plan.step.EtcdAction.Promote;
import io.kubegraft.plan.step.EtcdShape;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.time.Deadline;
import java.time.Duration;
import java.util.Optional;

/// Gives a learner its vote, the one call after which quorum is another.
///
/// Right before it etcd is read afresh: {@link QuorumRule} must allow it, and every voter and the
/// learner must have their streams to each other open, as etcd's own metrics tell. A pair that
/// can't talk would show only when the leader changes. While etcd says that the learner is not in
/// sync it is asked again, as long as the learner gets on.
///
/// The mark on its data goes before the vote comes: from then on nothing of ours would clear them.
///
/// Done means: every voter's own list has it as a voter, there is one leader and one cluster ID,
/// and all are healthy.
public final class LearnerPromote implements Work {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Duration PAUSE = Duration.ofMillis(150);

  private final Host newcomer;
  private final EtcdApi etcd;
  private final Promote action;

  public LearnerPromote(Host newcomer, EtcdApi etcd, Promote action) {
    this.newcomer = newcomer;
    this.etcd = etcd;
    this.action = action;
  }

  @Override
  public boolean check() {
    return disagreement().isEmpty() && !isMarked();
  }

  @Override
  public String act(Progress progress) {
    promote(progress);
    data().unmark();
    progress.at("waiting until all members agree");
    new Waiting(PATIENCE, PAUSE, progress)
        .until(this::disagreement, Code.ETCD_PROMOTE, Next.kubegraft("status"));
    return action.name() + " is a voter now: " + EtcdShape.of(etcd.state()).inWords();
  }

  private void promote(Progress progress) {
    Deadline end = Deadline.in(PATIENCE);
    long applied = -1;
    while (true) {
      EtcdState state = etcd.state();
      EtcdMember ours =
          ours(state)
              .orElseThrow(() ->
                  failure(
                      "no member has the peer URL %s (etcd is %s)"
                          .formatted(action.peerUrl(), state.health().inWords())));
      if (!ours.learner()) {
        return;
      }
      Optional<String> inTheWay =
          QuorumRule.mayPromote(state, ours.id()).or(() -> unconnected(state, ours));
      if (inTheWay.isEmpty()) {
        progress.at("promoting " + action.name());
        // Before, not after: were the run killed in between, a voter's data would stay marked, and
        // what is marked may be cleared.
        data().unmark();
        try {
          etcd.promote(state, ours.id());
          return;
        } catch (EtcdCallException e) {
          // Not in sync, or no answer: what is read next tells.
          inTheWay = Optional.of(e.getMessage());
        }
      }
      long now = CatchUp.look(etcd, ours.id()).applied();
      if (now != applied && inTheWay.orElse("").contains("in sync with leader")) {
        end = end.renewed();
      }
      applied = now;
      if (end.passed()) {
        throw failure(inTheWay.orElse("no reason is known"));
      }
      sleep();
    }
  }

  private StepException failure(String why) {
    return new StepException(
        Code.ETCD_PROMOTE,
        newcomer.name()
            + ": "
            + action.name()
            + " could not be promoted to a voter: "
            + why
            + "\nIt stays a learner; quorum is unchanged.",
        Next.kubegraft("status").thenApply());
  }

  private Optional<String> unconnected(EtcdState state, EtcdMember ours) {
    try {
      for (EtcdMember voter : state.voters()) {
        if (!etcd.connectedTo(voter).contains(ours.id())) {
          return Optional.of(noStream(voter, ours));
        }
        if (!etcd.connectedTo(ours).contains(voter.id())) {
          return Optional.of(noStream(ours, voter));
        }
      }
      return Optional.empty();
    } catch (EtcdCallException e) {
      return Optional.of("the connections between the members can't be checked: " + e.getMessage());
    }
  }

  private static String noStream(EtcdMember from, EtcdMember to) {
    return "%s has no connection to %s (%s): a firewall?"
        .formatted(from.name(), to.name(), String.join(", ", to.peerUrls()));
  }

  /// What keeps this from being done, empty if nothing does.
  private Optional<String> disagreement() {
    EtcdState state = etcd.state();
    if (!state.health().isHealthy()) {
      return Optional.of("etcd is " + state.health().inWords());
    }
    if (ours(state).isEmpty() || ours(state).get().learner()) {
      return Optional.of(action.name() + " is not a voter yet");
    }
    return MemberLists.differing(etcd, state, state.voters());
  }

  private Optional<EtcdMember> ours(EtcdState state) {
    return state.members().stream()
        .filter(member -> member.peerUrls().contains(action.peerUrl()))
        .findFirst();
  }

  private boolean isMarked() {
    return data().look() instanceof EtcdData.Content.Marked;
  }

  private EtcdData data() {
    return EtcdData.of(newcomer, EtcdPeerList.read(newcomer));
  }

  private void sleep() {
    Waiting.pause(
        PAUSE,
        newcomer.name() + ": interrupted while " + action.name() + " was promoted",
        Next.apply());
  }

  @Override
  public void verify(Progress progress) {
    new Waiting(PATIENCE, PAUSE, progress)
        .until(
            () ->
                disagreement()
                    .map(why ->
                        newcomer.name() + ": after " + action.name() + " was promoted, " + why),
            Code.ETCD_PROMOTE,
            Next.kubegraft("status"));
  }
}

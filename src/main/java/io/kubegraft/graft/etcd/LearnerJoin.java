package io.kubegraft.graft.etcd;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.call.EtcdCallException;
import io.kubegraft.observe.etcd.EtcdApi;
import io.kubegraft.plan.etcd.QuorumRule;
import io.kubegraft.plan.step.EtcdAction.AddLearner;
import io.kubegraft.plan.step.EtcdShape;
import io.kubegraft.plan.step.Sizes;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.time.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Adds a member without a vote, starts it, and waits until it has caught up.
///
/// What is found under its peer URL says where to go on, so that a run may be killed anywhere:
///
/// | found | then |
/// | --- | --- |
/// | nothing | preflight, guard, add, start, catch up |
/// | added, never started | start, catch up |
/// | a learner | start it if it is down, catch up |
/// | a voter | nothing; one that is ill is left alone and named |
///
/// Promises:
/// 1. Right before the add etcd is read afresh and {@link QuorumRule} asked. An add to which no
///    answer came is not repeated: the list is read again, and says whether it was carried out.
/// 2. `ETCD_INITIAL_CLUSTER` is what that very add answered.
/// 3. A learner that can't start or stands still is taken back: known to have no vote, stopped,
///    removed through a voter, and what its start has left in its marked data folder deleted.
///    Quorum never changes, for it never had a vote. If its host is lost meanwhile it stays what it
///    is, and the next run goes on.
public final class LearnerJoin implements Work {
  /// After a promotion etcd adds nobody before its members have been connected for 5 s.
  private static final Duration ADDING = Duration.ofSeconds(60);

  private static final Duration SETTLED = Duration.ofSeconds(30);
  private static final Duration GUARD = Duration.ofSeconds(15);
  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final Next AGAIN = Next.words("fix what it reports").thenApply();

  private final Host newcomer;
  private final EtcdApi etcd;
  private final AddLearner action;
  private final InboundCheck inbound;
  private final EtcdUnit unit;
  private final Duration patience;

  public LearnerJoin(Host newcomer, EtcdApi etcd, AddLearner action, InboundCheck inbound) {
    this(newcomer, etcd, action, inbound, Duration.ofSeconds(30));
  }

  /// For tests, which don't wait for half a minute.
  LearnerJoin(
      Host newcomer, EtcdApi etcd, AddLearner action, InboundCheck inbound, Duration patience) {
    this.newcomer = newcomer;
    this.etcd = etcd;
    this.action = action;
    this.inbound = inbound;
    this.unit = new EtcdUnit(newcomer);
    this.patience = patience;
  }

  @Override
  public boolean check() {
    Optional<EtcdMember> ours = ours(etcd.state());
    if (ours.isEmpty() || isUnstarted(ours.get())) {
      return false;
    }
    boolean ready = ours.get().health().isHealthy() && unit.isEnabled();
    return ready
        && (!ours.get().learner()
            || (unit.isSettled() && CatchUp.look(etcd, ours.get().id()).isCaughtUp()));
  }

  @Override
  public String act(Progress progress) {
    EtcdEnv env = EtcdPeerList.read(newcomer);
    EtcdData data = EtcdData.of(newcomer, env);
    EtcdState state = etcd.state();
    Optional<EtcdMember> found = ours(state);
    if (found.isEmpty()) {
      data.obstacle(false)
          .ifPresent(obstacle -> {
            throw obstacle;
          });
      progress.at("checking disk and network");
      List<String> untold =
          new LearnerPreflight(newcomer, env, data.folder(), inbound, patience)
              .demand(state, progress);
      progress.at("adding " + action.name());
      EtcdApi.Added added = add();
      String done = startAndFollow(added.id(), added.members(), env, data, progress);
      return Step.withNotes(done, untold);
    }
    EtcdMember ours = found.get();
    if (!ours.learner() && !isUnstarted(ours)) {
      throw new StepException(
          Code.ETCD_LEARNER,
          "%s: %s is already a voter, and it is %s; it was not changed"
              .formatted(newcomer.name(), ours.name(), ours.health().inWords()),
          Next.on(newcomer.name(), "journalctl -u " + EtcdUnit.NAME + " -n 50"));
    }
    return startAndFollow(ours.id(), state.members(), env, data, progress);
  }

  private EtcdApi.Added add() {
    Deadline end = Deadline.in(ADDING);
    boolean unanswered = false;
    while (true) {
      EtcdState state = guarded(unanswered);
      Optional<EtcdMember> ours = ours(state);
      if (ours.isPresent()) {
        return new EtcdApi.Added(ours.get().id(), state.members());
      }
      try {
        return etcd.addLearner(state, action.peerUrl());
      } catch (EtcdCallException e) {
        unanswered |= !e.refused();
        if (e.refused() || end.passed()) {
          throw new StepException(
              Code.ETCD_LEARNER,
              "%s: %s (%s) could not be added to etcd: %s\n%s"
                  .formatted(
                      newcomer.name(),
                      action.name(),
                      action.peerUrl(),
                      e.getMessage(),
                      whatIsKnown(unanswered)),
              Next.kubegraft("status").thenApply(),
              e);
        }
      }
      sleep();
    }
  }

  /// A state, freshly read, by which the member may be added, or is there by an add that brought no
  /// answer. An election takes a moment, so it may be asked for more than once.
  ///
  /// @param unanswered whether such an add was made
  private EtcdState guarded(boolean unanswered) {
    Deadline end = Deadline.in(GUARD);
    while (true) {
      EtcdState state = etcd.state();
      if (ours(state).isPresent()) {
        return state;
      }
      Optional<String> refusal = QuorumRule.mayAddLearner(state, action.name(), action.peerUrl());
      if (refusal.isEmpty()) {
        return state;
      }
      if (end.passed()) {
        throw new StepException(
            Code.ETCD_LEARNER,
            "%s: %s is not added, because %s\n%s"
                .formatted(newcomer.name(), action.name(), refusal.get(), whatIsKnown(unanswered)),
            Next.kubegraft("status").then(Next.apply().as("when etcd is healthy")));
      }
      sleep();
    }
  }

  /// etcd may carry out an add for some seconds after the call was given up.
  ///
  /// @param unanswered whether an add was made to which no answer came
  static String whatIsKnown(boolean unanswered) {
    return unanswered
        ? "etcd did not respond, so it may still add the member as a learner. The next run"
            + " finds it and resumes."
        : "Nothing was added; etcd is unchanged.";
  }

  private String startAndFollow(
      String id, List<EtcdMember> members, EtcdEnv env, EtcdData data, Progress progress) {
    try {
      boolean first =
          members.stream().anyMatch(member -> member.id().equals(id) && isUnstarted(member));
      if (first) {
        ready(id, members, env, data);
      }
      progress.at("starting " + EtcdUnit.NAME);
      unit.start();
      CatchUp.Seen seen =
          CatchUp.of(etcd, unit, data.folder()).withPatience(patience).await(id, progress);
      unit.settle();
      return "member %s has caught up (%s): %s"
          .formatted(id, Sizes.inWords(seen.size()), EtcdShape.of(etcd.state()).inWords());
    } catch (StepException e) {
      throw takenBack(id, data, String.valueOf(e.getMessage()), e);
    } catch (RemoteException e) {
      if (e.kind() == RemoteException.Kind.COMMAND) {
        throw takenBack(id, data, String.valueOf(e.getMessage()), e);
      }
      throw new StepException(
          Code.ETCD_LEARNER,
          e.getMessage() + "\n" + left(id) + "; it is a learner, and quorum is unchanged.",
          Next.apply(),
          e);
    }
  }

  /// For the first start. What an earlier marked start left belongs to a member that is no more.
  private void ready(String id, List<EtcdMember> members, EtcdEnv env, EtcdData data) {
    unit.stop();
    switch (data.look()) {
      case EtcdData.Content.Empty() -> {}
      case EtcdData.Content.Marked(String marked) -> {
        if (!marked.equals(id)) {
          data.clear();
        }
      }
      case EtcdData.Content.Other() ->
          data.obstacle(false)
              .ifPresent(obstacle -> {
                throw obstacle;
              });
    }
    EtcdPeerList.write(newcomer, env.withPeers(peers(id, action.name(), members)));
    // A voter's data are never marked: it votes as soon as it starts.
    if (members.stream().anyMatch(member -> member.id().equals(id) && member.learner())) {
      data.mark(id);
    }
  }

  /// `name=peerUrl` of all; ours has no name yet.
  static List<String> peers(String id, String name, List<EtcdMember> members) {
    return members.stream()
        .flatMap(member ->
            member.peerUrls().stream()
                .map(url -> (member.id().equals(id) ? name : member.name()) + "=" + url))
        .sorted()
        .collect(Collectors.toList());
  }

  private StepException takenBack(String id, EtcdData data, String why, RuntimeException cause) {
    List<String> log = unit.log();
    String what =
        "%s: etcd member %s (%s) could not join: %s\nIts log ends with:\n  %s\n"
            .formatted(newcomer.name(), action.name(), id, why, String.join("\n  ", log));
    String vote = "";
    try {
      Optional<EtcdMember> idle = withoutUsedVote(id);
      if (idle.isEmpty()) {
        return new StepException(
            Code.ETCD_LEARNER,
            what
                + "It was not changed: it is a voter, or kubegraft could not check"
                + " whether it is one.",
            Next.kubegraft("status")
                .then(Next.on(newcomer.name(), "journalctl -u " + EtcdUnit.NAME + " -n 50")),
            cause);
      }
      vote = voteOf(idle.get());
      unit.stopAndDisable();
      Optional<String> stays = IdleMember.remove(etcd, id, action.peerUrl());
      if (stays.isPresent()) {
        return new StepException(
            Code.ETCD_LEARNER,
            what + left(id) + ": " + stays.get() + ". " + vote,
            Next.apply(),
            cause);
      }
      data.clear();
      return new StepException(
          Code.ETCD_LEARNER, what + "It was removed from etcd again. " + vote, AGAIN, cause);
    } catch (RemoteException e) {
      return new StepException(
          Code.ETCD_LEARNER,
          what + e.getMessage() + "\n" + left(id) + ", or its data is still on the host. " + vote,
          Next.apply(),
          cause);
    }
  }

  /// The member, if it may be stopped: a voter that has started may take quorum with it.
  private Optional<EtcdMember> withoutUsedVote(String id) {
    return etcd.state().members().stream()
        .filter(member -> member.id().equals(id))
        .filter(member -> member.learner() || isUnstarted(member))
        .findFirst();
  }

  /// What it means for the quorum that this member has come and gone.
  static String voteOf(EtcdMember member) {
    return member.learner()
        ? "It was never a voter, and quorum is unchanged."
        : "It was added as a voter, not by kubegraft, and never started: etcd counts such a"
            + " member as down until it is removed.";
  }

  private String left(String id) {
    return "Member " + id + " (" + action.peerUrl() + ") is still in etcd's member list";
  }

  private Optional<EtcdMember> ours(EtcdState state) {
    return state.members().stream()
        .filter(member -> member.peerUrls().contains(action.peerUrl()))
        .findFirst();
  }

  private static boolean isUnstarted(EtcdMember member) {
    return member.name().isEmpty();
  }

  private void sleep() {
    Waiting.pause(
        PAUSE,
        newcomer.name() + ": interrupted while " + action.name() + " was added",
        Next.apply());
  }

  /// Writes go on all the time, so a member that keeps up is behind at one look and not at the
  /// next.
  @Override
  public void verify(Progress progress) {
    new Waiting(SETTLED, PAUSE, progress)
        .until(
            () -> check() ? Optional.empty() : Optional.of(newcomer.name() + ": " + lacking()),
            Code.ETCD_LEARNER,
            Next.apply());
  }

  private String lacking() {
    EtcdState state = etcd.state();
    Optional<EtcdMember> ours = ours(state);
    if (ours.isEmpty()) {
      return action.name() + " is not in etcd's member list";
    }
    if (!ours.get().health().isHealthy()) {
      return action.name() + " is " + ours.get().health().inWords();
    }
    return unit.isEnabled()
        ? action.name() + " is behind the leader again (raft index " + ours.get().raftIndex() + ")"
        : EtcdUnit.NAME + " is not enabled";
  }
}

package io.kubegraft.graft.etcd;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.call.EtcdCallException;
import io.kubegraft.observe.etcd.EtcdApi;
import io.kubegraft.plan.etcd.QuorumRule;
import io.kubegraft.plan.step.EtcdShape;
import io.kubegraft.plan.step.RemovalAction.RemoveMember;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Removes a member from etcd, through another one.
///
/// 1. Right before it etcd is read afresh, and {@link QuorumRule} must allow it: the member is the
///    one that is meant, by ID, name and peer URL, and the others are a quorum without it.
/// 2. If it leads, another one takes over first: so nobody waits for an election.
/// 3. Its data are marked with its ID, that they can be deleted also by a run that comes after this
///    one was killed.
/// 4. A call to which no answer came is not repeated: the list is read again, and says whether it
///    was carried out.
///
/// Done means: it is on nobody's list, and the others see one leader. etcd still runs on its host
/// until then; to stop it is another step's.
public final class MemberRemoval implements Work {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Duration PAUSE = Duration.ofMillis(250);

  private final Host host;
  private final EtcdApi etcd;
  private final RemoveMember action;
  private final Duration patience;

  /// @param host the member's; not contacted if it is dead
  public MemberRemoval(Host host, EtcdApi etcd, RemoveMember action) {
    this(host, etcd, action, PATIENCE);
  }

  /// For tests, which don't wait for half a minute.
  MemberRemoval(Host host, EtcdApi etcd, RemoveMember action, Duration patience) {
    this.host = host;
    this.etcd = etcd;
    this.action = action;
    this.patience = patience;
  }

  @Override
  public boolean check() {
    return disagreement().isEmpty();
  }

  @Override
  public String act(Progress progress) {
    new Waiting(patience, PAUSE, progress)
        .stillMissing(() -> tried(progress), Next.apply())
        .ifPresent(why -> {
          throw failure(why);
        });
    progress.at("waiting until all members agree");
    await(progress);
    return action.called() + " is no longer a member: " + EtcdShape.of(etcd.state()).inWords();
  }

  /// @return why it is still a member, empty if it is none
  private Optional<String> tried(Progress progress) {
    EtcdState state = etcd.state();
    if (state.members().isEmpty()) {
      return Optional.of("etcd is " + state.health().inWords());
    }
    Optional<EtcdMember> listed = listed(state);
    if (listed.isEmpty()) {
      return Optional.empty();
    }
    if (action.dead() && listed.get().health().isHealthy()) {
      throw failure("it responds again, so its host is not dead");
    }
    Optional<String> refusal =
        QuorumRule.mayRemove(state, action.id(), action.name(), action.peerUrl());
    if (refusal.isPresent()) {
      return refusal;
    }
    try {
      if (listed.get().leader()) {
        EtcdMember next = successor(state);
        progress.at("moving leadership to " + next.name());
        etcd.moveLeader(state, next.id());
        return Optional.of("it was the leader until now");
      }
      if (!action.dead()) {
        EtcdData.of(host, EtcdPeerList.read(host)).markRemoving(action.id());
      }
      progress.at("removing " + action.called());
      etcd.remove(state, action.id());
      return Optional.of("etcd has not confirmed it yet");
    } catch (EtcdCallException e) {
      // A refusal, or no answer: what is read next tells.
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /// The one that has the most of the log.
  private EtcdMember successor(EtcdState state) {
    return state.voters().stream()
        .filter(member -> !member.id().equals(action.id()) && member.health().isHealthy())
        .max(
            java.util.Comparator.comparingLong(EtcdMember::raftIndex)
                .thenComparing(EtcdMember::name, java.util.Comparator.reverseOrder()))
        .orElseThrow(() -> failure("no other voter is healthy"));
  }

  private Optional<EtcdMember> listed(EtcdState state) {
    return state.members().stream().filter(member -> member.id().equals(action.id())).findFirst();
  }

  private void await(Progress progress) {
    new Waiting(patience, PAUSE, progress)
        .until(
            () ->
                disagreement()
                    .map(why -> "after " + action.called() + " was removed from etcd, " + why),
            Code.ETCD_REMOVAL,
            Next.kubegraft("status"));
  }

  /// What keeps this from being done, empty if nothing does. Members that are down and leave next
  /// are not asked.
  private Optional<String> disagreement() {
    EtcdState state = etcd.state();
    if (state.members().isEmpty()) {
      return Optional.of("etcd is " + state.health().inWords());
    }
    if (listed(state).isPresent()) {
      return Optional.of(action.called() + " is still a member");
    }
    List<EtcdMember> up =
        state.voters().stream().filter(member -> member.health().isHealthy()).toList();
    if (up.size() < state.quorum() || up.stream().noneMatch(EtcdMember::leader)) {
      return Optional.of("etcd is " + state.health().inWords());
    }
    return MemberLists.differing(etcd, state, up);
  }

  private StepException failure(String why) {
    return new StepException(
        Code.ETCD_REMOVAL,
        "etcd member %s (%s at %s) was not removed: %s"
            .formatted(action.called(), action.id(), action.peerUrl(), why),
        Next.kubegraft("status").thenApply());
  }

  @Override
  public void verify(Progress progress) {
    await(progress);
  }
}

package io.kubegraft.graft.etcd;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.observe.call.EtcdCallException;
import io.kubegraft.observe.etcd.EtcdApi;
import io.kubegraft.plan.etcd.QuorumRule;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.release.Version;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// What comes before and after every restart of a member in service.
///
/// @param servers throws unless all API servers are ready
record MemberRestart(EtcdApi etcd, String id, String name, Consumer<Progress> servers) {
  /// A member reads its whole database before it serves.
  private static final Duration TO_START = Duration.ofMinutes(5);

  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Duration PAUSE = Duration.ofMillis(250);

  Optional<EtcdMember> own(EtcdState state) {
    return state.members().stream().filter(member -> member.id().equals(id)).findFirst();
  }

  /// Returns when etcd, read afresh, allows it and the member does not lead.
  ///
  /// @param rule what else is in the way
  void prepare(Function<EtcdState, Optional<String>> rule, Progress progress) {
    servers.accept(progress);
    new Waiting(PATIENCE, PAUSE, progress)
        .until(
            () -> {
              EtcdState state = etcd.state();
              return QuorumRule.mayRestart(state, id)
                  .or(() -> rule.apply(state))
                  .or(() -> leading(state))
                  .map(why -> "before " + name + " is restarted: " + why);
            },
            Code.NOT_WELL,
            Next.kubegraft("status").thenApply());
  }

  /// The newest takes over, and of those alike the one whose turn comes last.
  Optional<String> leading(EtcdState state) {
    if (own(state).filter(EtcdMember::leader).isEmpty()) {
      return Optional.empty();
    }
    return state.voters().stream()
        .filter(member -> !member.id().equals(id))
        .max(
            Comparator.comparing((EtcdMember member) -> isNewest(member, state))
                .thenComparing(EtcdMember::name))
        .map(next -> {
          try {
            etcd.moveLeader(state, next.id());
            return "leadership moves to " + next.name();
          } catch (EtcdCallException e) {
            return "it is still the leader: " + e.getMessage();
          }
        });
  }

  private static boolean isNewest(EtcdMember member, EtcdState state) {
    return Version.parse(member.version())
        .equals(
            state.members().stream()
                .flatMap(each -> Version.parse(each.version()).stream())
                .max(Version::compareTo));
  }

  /// What keeps all of etcd from being healthy, with this member at that version.
  Optional<String> missing(String version) {
    EtcdState state = etcd.state();
    if (!state.health().isHealthy()) {
      return Optional.of("etcd is " + state.health().inWords());
    }
    String runs = own(state).map(EtcdMember::version).orElse("nothing: it is not a member");
    return runs.equals(version) ? Optional.empty() : Optional.of(name + " runs " + runs);
  }

  /// @return why it has not come up with that version
  Optional<String> absent(String version, MemberProgram program, Progress progress) {
    return new Waiting(TO_START, PAUSE, progress)
        .timeout(
            () -> missing(version).filter(_ -> program.hopeless().isEmpty()),
            program.look().thenApply())
        .or(() -> program.hopeless().filter(_ -> missing(version).isPresent()));
  }

  void await(String version, Next next, Progress progress) {
    new Waiting(TO_START, PAUSE, progress).until(() -> missing(version), Code.UPGRADE_ETCD, next);
  }
}

package io.kubegraft.graft.etcd;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.graft.step.Rollback;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.call.EtcdCallException;
import io.kubegraft.observe.etcd.EtcdApi;
import io.kubegraft.plan.etcd.VersionRule;
import io.kubegraft.plan.step.CompanionAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.release.Companion;
import io.kubegraft.release.Minor;
import io.kubegraft.release.Version;
import io.kubegraft.remote.Host;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/// Restarts a member of etcd with another version.
///
/// 1. Right before each restart etcd is read afresh: {@link MemberRestart} and {@link VersionRule}
///    must allow it.
/// 2. Before 3.6 no member may serve the old API, and this one's data must be free of what that has
///    left ({@link V2Store}).
/// 3. Done is: it answers with the new version, and all of etcd and all API servers are healthy.
/// 4. If it does not come up, the old program comes back; unless all members have agreed on the new
///    version by then, which the old program would refuse.
public final class MemberUpgrade implements Work {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final Minor WITHOUT_V2 = new Minor(3, 6);

  private final Host host;
  private final EtcdApi etcd;
  private final CompanionAction.Member action;
  private final Version to;
  private final MemberProgram program;
  private final MemberRestart restart;

  /// @param servers throws unless all API servers are ready
  public MemberUpgrade(
      Host host, EtcdApi etcd, CompanionAction.Member action, Consumer<Progress> servers) {
    this.host = host;
    this.etcd = etcd;
    this.action = action;
    this.to = Version.parse(action.to()).orElseThrow();
    this.program =
        action.inPod()
            ? new PodProgram(host, action.source())
            : new ServiceProgram(host, action.source());
    this.restart = new MemberRestart(etcd, action.id(), action.name(), servers);
  }

  @Override
  public boolean check() {
    return restart.missing(to.numbers()).isEmpty();
  }

  @Override
  public String act(Progress progress) {
    program.prepare();
    restart.prepare(this::refusal, progress);
    String before = restart.own(etcd.state()).map(EtcdMember::version).orElse("");
    if (to.minor().equals(WITHOUT_V2) && !before.startsWith(WITHOUT_V2 + ".")) {
      clearV2(before, progress);
      restart.prepare(this::refusal, progress);
    }
    progress.at("restarting " + action.name() + " as " + action.to());
    Optional<String> failed = program.change().or(() -> absent(to.numbers(), progress));
    if (failed.isPresent()) {
      throw takenBack(failed.get(), before, progress);
    }
    restart.servers().accept(progress);
    return "v" + before + " → " + action.to();
  }

  private Optional<String> refusal(EtcdState state) {
    return VersionRule.mayRun(state, agreed(state), to)
        .or(() ->
            state.members().stream()
                .filter(_ -> to.minor().compareTo(WITHOUT_V2) >= 0)
                .flatMap(member -> servesV2(member).stream())
                .findFirst());
  }

  private Optional<String> servesV2(EtcdMember member) {
    try {
      return etcd.v2Keys(member).map(_ -> member.name() + " serves etcd's v2 API");
    } catch (EtcdCallException e) {
      return Optional.of(e.getMessage());
    }
  }

  private Optional<Minor> agreed(EtcdState state) {
    return etcd.clusterVersion(state).flatMap(Version::parse).map(Version::minor);
  }

  private void clearV2(String running, Progress progress) {
    progress.at("looking for etcd v2 data");
    V2Store found = V2Store.of(host);
    if (found instanceof V2Store.Clean) {
      return;
    }
    Next next = keep();
    // Keys that were deleted are still in the member's last snapshot, until it takes another.
    if (found instanceof V2Store.InLog || found instanceof V2Store.HasKeys) {
      next =
          Next.on(host.name(), "systemctl restart etcd")
              .as("until then it takes a snapshot after every entry")
              .then(next);
      restart.prepare(this::refusal, progress);
      progress.at("restarting " + action.name() + " to shorten its log");
      try {
        program.shortenLog();
      } finally {
        program.settle();
      }
      await(running, progress);
    }
    new Waiting(PATIENCE, PAUSE, progress).until(this::v2Left, Code.UPGRADE_ETCD, next);
  }

  private Optional<String> v2Left() {
    return switch (V2Store.of(host)) {
      case V2Store.Clean() -> Optional.empty();
      case V2Store.InLog() -> Optional.of(action.name() + " still has v2 API requests in its log");
      case V2Store.Unknown(String why) ->
          Optional.of(host.name() + ": `etcdutl check v2store` failed: " + why);
      case V2Store.HasKeys() ->
          throw V2Store.hasKeys(
              action.name(),
              Next.on(
                      host.name(),
                      "echo ETCD_ENABLE_V2=true >>%s && systemctl restart etcd"
                          .formatted(EtcdEnv.PATH))
                  .as("then the next run shows how to list and delete them")
                  .thenApply());
    };
  }

  private static Next keep() {
    return CompanionAction.keep(Companion.ETCD);
  }

  private void await(String version, Progress progress) {
    restart.await(version, program.look().thenApply(), progress);
  }

  /// @return why it has not come up
  private Optional<String> absent(String version, Progress progress) {
    return restart.absent(version, program, progress);
  }

  private StepException takenBack(String why, String before, Progress progress) {
    String log = Rollback.log(program::log);
    return new StepException(
        Code.UPGRADE_ETCD,
        "%s on %s did not start as %s: %s\n%s%s"
            .formatted(action.name(), host.name(), action.to(), why, back(before, progress), log),
        program.look().thenApply().then(keep()));
  }

  private String back(String before, Progress progress) {
    EtcdState state = etcd.state();
    Optional<String> stays =
        VersionRule.mayGoBack(
            state, action.id(), agreed(state), Version.parse(before).orElseThrow(), to);
    if (stays.isPresent()) {
      return "It keeps the new binary: " + stays.get() + ".";
    }
    progress.at("the new etcd did not start; rolling back");
    return Rollback.to(
        "etcd " + before,
        () -> {
          program.takeBack();
          return absent(before, progress);
        });
  }

  @Override
  public void verify(Progress progress) {
    await(to.numbers(), progress);
  }
}

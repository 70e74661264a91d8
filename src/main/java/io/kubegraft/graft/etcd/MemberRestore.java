package io.kubegraft.graft.etcd;

import io.kubegraft.backup.BackupKey;
import io.kubegraft.backup.BackupReader;
import io.kubegraft.cluster.backup.BackupManifest;
import io.kubegraft.cluster.etcd.MemberData;
import io.kubegraft.cluster.value.Reported;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.plan.step.BackupAction;
import io.kubegraft.plan.step.Sizes;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.Script;
import java.nio.file.Path;
import java.time.Duration;

/// What a member's host does when the whole cluster goes back to a backup. Its data are only ever
/// moved aside, and only when the new ones lie whole beside them.
public record MemberRestore(Host host) {
  private static final Duration LIMIT = Duration.ofMinutes(30);
  private static final Duration SENDING = Duration.ofHours(3);

  private static Script script(String title) {
    return Script.of(title, "graft/etcd/restore-all.sh");
  }

  private String must(Script script) {
    return new OwnEtcd(host, Code.RESTORE).must(script, LIMIT).strip();
  }

  public String send(BackupAction.Send action, BackupKey key, Progress progress) {
    progress.at("sending the snapshot");
    must(
        Script.of("check the free space", "observe/host/room.sh")
            .with("f", BackupAction.SNAPSHOT)
            .with("kb", action.bytes() / 1024)
            .then(
                """
                umask 077; rm -f "$f"; mkdir -p "${f%/*}"
                room_for "$(room_needed "$kb")" "${f%/*}" "$f"
                """));
    BackupManifest sent =
        BackupReader.send(
            Path.of(action.file()),
            key,
            snapshot -> {
              Output output =
                  host.feed(
                      "# receive the snapshot\numask 077; cat >%1$s || { rm -f %1$s; exit 1; }"
                          .formatted(BackupAction.SNAPSHOT),
                      snapshot,
                      SENDING);
              if (!output.ok()) {
                throw output.failure(host.name());
              }
            });
    if (!sent.id().equals(action.backup())) {
      throw new StepException(
          Code.RESTORE,
          action.file() + " is not the backup that the plan was made for",
          Next.applyWith("--plan"));
    }
    return "sent " + Sizes.inWords(action.bytes());
  }

  public String stage(BackupAction.Stage action, Progress progress) {
    progress.at("restoring the snapshot");
    MemberData.RestoreMark mark = action.mark();
    must(
        script("restore the snapshot next to etcd's data")
            .with("snapshot", BackupAction.SNAPSHOT)
            .with("backup", mark.backup())
            .with("token", mark.token())
            .with("peers", String.join(",", mark.peers()))
            .with("revision", mark.revision())
            .with("undo", Reported.line(mark.undo()))
            .with("bump", action.bump())
            .arguments(action.kept())
            .then("stage \"$@\""));
    return "the restored data is ready";
  }

  public String swap(BackupAction.Swap action) {
    return must(script("swap etcd's data").with("token", action.token()).then("swap"));
  }

  public String start() {
    if (host.read(EtcdEnv.PATH).isPresent()) {
      new EtcdUnit(host).start();
      must(script("let etcd start first").then("head_start"));
    } else {
      must(script("start etcd's pod").then("etcd_start; systemctl start kubelet.service"));
    }
    return "started";
  }

  public String settle(BackupAction.Settle action, Progress progress) {
    new Waiting(Duration.ofMinutes(10), Duration.ofMillis(300), progress)
        .until(
            () ->
                must(script("query the members")
                        .then("missing %d %d".formatted(action.members(), action.revision())))
                    .lines()
                    .findFirst(),
            Code.RESTORE,
            Next.kubegraft("status").as("shows which member is down").thenApply());
    must(script("clear alarms and old locks").arguments(action.locks()).then("settle \"$@\""));
    return "all members serve revision " + action.revision() + " or later";
  }

  public String end() {
    EtcdUnit unit = new EtcdUnit(host);
    if (!unit.isSettled()) {
      unit.settle();
    }
    must(script("finish the restore").then("finish"));
    return "deleted";
  }
}

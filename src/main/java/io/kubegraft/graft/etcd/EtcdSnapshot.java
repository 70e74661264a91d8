package io.kubegraft.graft.etcd;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.EtcdAction.Snapshot;
import io.kubegraft.plan.step.Sizes;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.Script;
import io.kubegraft.time.TimeLimits;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// Takes a snapshot on a member's host with that host's own etcdctl and certificates, and leaves it
/// there.
///
/// The member's data are on the same disk as a rule, and a full disk ends etcd. So there must be
/// room before anything is written, and while it is written (room.sh).
///
/// It counts only once it has been looked at: its last 32 bytes are the SHA-256 of the rest, etcd's
/// own tool opens it and gives a hash and at least the revision that the member had before it was
/// taken. Until then it has a temporary name, and is deleted however the script ends. The oldest of
/// ours go, and nobody else's; the first one of an upgrade is not among them.
public final class EtcdSnapshot implements Work {
  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final ObjectMapper JSON = new ObjectMapper();

  private static final Duration SAVING = Duration.ofSeconds(500);

  private final Host host;
  private final Snapshot action;
  private String path = "";
  private long size;

  public EtcdSnapshot(Host host, Snapshot action) {
    this.host = host;
    this.action = action;
  }

  @Override
  public String act(Progress progress) {
    progress.at("taking the snapshot");
    Output output =
        host.run(
            Script.of("take a snapshot of etcd", "graft/etcd/snapshot.sh")
                .with("folder", action.folder())
                .with("url", action.clientUrl())
                .with("keep", Math.max(1, action.keep()))
                .with("upgrade", action.upgrade().orElse(""))
                .with("seconds", SAVING),
            LIMIT);
    Map<String, String> told = new HashMap<>();
    output
        .stdout()
        .lines()
        .filter(line -> line.contains(" "))
        .forEach(line ->
            told.merge(
                line.substring(0, line.indexOf(' ')),
                line.substring(line.indexOf(' ') + 1),
                (one, other) -> one + " " + other));
    if (!output.ok()) {
      throw failure(told, output);
    }
    size = Long.parseLong(told.getOrDefault("size", "0"));
    path = told.getOrDefault("path", "");
    return host.name()
        + ":"
        + path
        + " ("
        + Sizes.inWords(size)
        + ", revision "
        + number(told, "revision")
        + ", "
        + number(told, "totalKey")
        + " keys)"
        + (told.containsKey("gone")
            ? "; " + told.get("gone").split(" ").length + " older deleted"
            : "");
  }

  @Override
  public void verify(Progress progress) {
    String found =
        host.must("stat -c '%s %a' " + Shell.quote(path) + " 2>/dev/null || echo none", LIMIT)
            .strip();
    if (!found.equals(size + " 600")) {
      throw failure(path + ": expected " + size + " bytes and mode 600, found " + found);
    }
  }

  /// A field of what etcd's tool says of the snapshot.
  private long number(Map<String, String> told, String field) {
    try {
      return JSON.readTree(told.getOrDefault("status", "{}")).path(field).asLong();
    } catch (JsonProcessingException e) {
      throw failure("the output of etcdctl is not JSON");
    }
  }

  private StepException failure(Map<String, String> told, Output output) {
    if (told.containsKey("nothing")) {
      return new StepException(
          Code.ETCD_SNAPSHOT,
          host.name()
              + ": a snapshot of "
              + action.member()
              + " can't be checked: etcdutl is missing, and etcdctl has no `snapshot"
              + " status` since etcd 3.6. The snapshot was deleted; nothing in etcd"
              + " was changed.",
          SnapshotTool.on(host).install());
    }
    if (told.containsKey("room")) {
      String[] room = told.getOrDefault("room", "").split(" ");
      return noRoom(
          "there is not enough space: "
              + kilobytes(room[0])
              + " must be free so that etcd can keep writing, and "
              + kilobytes(room[1])
              + " are; the files in the directory take "
              + kilobytes(room[2]));
    }
    if (told.containsKey("full") || output.tail().contains("no space left")) {
      return noRoom("the disk filled up while it was written. The partial file was deleted");
    }
    if (told.containsKey("wrong")) {
      return failure("the file is not valid: " + told.get("wrong"));
    }
    return told.containsKey("late")
        ? failure("it was not complete after " + TimeLimits.stretched(SAVING).toSeconds() + " s")
        : failure("etcdctl failed\n" + output.tail());
  }

  private static String kilobytes(String number) {
    return Sizes.inWords(Long.parseLong(number) * 1024);
  }

  private StepException noRoom(String why) {
    return failure(
        why,
        Next.on(host.name(), "df -h %1$s; ls -lh %1$s".formatted(action.folder()))
            .as("free space there, or move old snapshots to another machine")
            .thenApply());
  }

  private StepException failure(String why) {
    return failure(
        why,
        Next.on(host.name(), "df -h " + action.folder())
            .then(Next.kubegraft("status"))
            .thenApply());
  }

  private StepException failure(String why, Next next) {
    return new StepException(
        Code.ETCD_SNAPSHOT,
        "%s: taking a snapshot of %s (%s) in %s failed: %s\nNothing in etcd was changed."
            .formatted(host.name(), action.member(), action.clientUrl(), action.folder(), why),
        next);
  }
}

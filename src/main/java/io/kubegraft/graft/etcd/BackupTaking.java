package io.kubegraft.graft.etcd;

import io.kubegraft.backup.BackupFolder;
import io.kubegraft.backup.BackupKey;
import io.kubegraft.backup.BackupWriter;
import io.kubegraft.cluster.backup.BackupManifest;
import io.kubegraft.cluster.controlplane.ControlPlaneKeys;
import io.kubegraft.cluster.etcd.StoreHashes;
import io.kubegraft.cluster.value.Reported;
import io.kubegraft.graft.copy.SteadyWrites;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.ControlPlaneKeysReader;
import io.kubegraft.observe.call.Calls;
import io.kubegraft.plan.step.BackupAction;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Sizes;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.Script;
import io.kubegraft.view.run.Progress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Makes one backup. While its snapshot comes to this machine, the host restores it, starts an etcd
/// on it and compares that with a live member. Only then does the file get its name, and only then
/// are older ones deleted.
public final class BackupTaking implements Work {
  private static final String SCRATCH = "/var/backups/kubegraft/.backup";
  private static final Duration EACH = Duration.ofMinutes(15);

  /// For a large store on a slow link.
  private static final Duration LIMIT = Duration.ofHours(3);

  private static final int MOST_SETTINGS = 32 << 20;

  /// find or tar fails if a file changes or disappears, as a CNI agent's temporary files do. A
  /// retry lists the files again, whereas ignoring their errors could omit a key.
  private static final int SETTINGS_ATTEMPTS = 3;

  private final Fleet fleet;
  private final Host host;
  private final BackupAction.Take action;
  private final BackupKey key;
  private final Instant begin = Instant.now().truncatedTo(ChronoUnit.SECONDS);
  private final BackupFolder folder;
  private final Path file;
  private final List<String> skipped = new CopyOnWriteArrayList<>();

  public BackupTaking(Fleet fleet, Host host, BackupAction.Take action, BackupKey key) {
    this.fleet = fleet;
    this.host = host;
    this.action = action;
    this.key = key;
    this.folder = new BackupFolder(Path.of(action.folder()), action.series());
    this.file = folder.file(action.stamp().orElse(BackupFolder.stamp(begin)));
  }

  @Override
  public String act(Progress progress) {
    String made;
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        folder.prepare();
        made = write(threads, progress);
      } finally {
        threads.shutdownNow();
      }
    } catch (IOException e) {
      throw new StepException(
          Code.BACKUP,
          file + " was not written: " + e.getMessage() + ". No older backup was deleted",
          Next.here("df -h " + Shell.word(action.folder())).thenApply(),
          e);
    } finally {
      host.run(
          Script.of("delete the snapshot", "graft/etcd/discard.sh").then("discard " + SCRATCH),
          EACH);
    }
    return made
        + action.keep().map(this::keep).orElse("")
        + (skipped.isEmpty()
            ? ""
            : "."
                + Step.NOTE
                + "files larger than 4 MiB, or with a backslash in their name, are not included: "
                + Many.names(skipped));
  }

  private String write(ExecutorService threads, Progress progress) throws IOException {
    progress.at("taking the snapshot");
    Future<ControlPlaneKeys> reading =
        threads.submit(() -> ControlPlaneKeysReader.read(fleet.host(action.hosts().getFirst())));
    Map<String, Future<byte[]>> settings = new TreeMap<>();
    action
        .hosts()
        .forEach(name -> settings.put(name, threads.submit(() -> settings(fleet.host(name)))));
    String[] taken = words(script("take the snapshot").then(SteadyWrites.during("take")));
    boolean byHash = Long.parseLong(taken[3]) <= StoreHashes.ON_DEMAND_LIMIT;
    long bytes = Long.parseLong(taken[0]);
    long revision = Long.parseLong(taken[1]);
    Future<String[]> trial =
        threads.submit(() ->
            words(
                script("try the snapshot")
                    .arguments(List.of(taken[1], action.comparedWith(), byHash ? "hash" : "count"))
                    .then(SteadyWrites.during("try \"$@\""))));
    ControlPlaneKeys keys = Calls.get(reading);
    BackupManifest manifest =
        new BackupManifest(
            BackupManifest.FORMAT,
            UUID.randomUUID().toString(),
            action.cluster(),
            begin.toString(),
            keys.kubernetes(),
            taken[2],
            revision,
            action.hosts(),
            keys.digests());
    try (BackupWriter writer = new BackupWriter(file, key, manifest)) {
      int files = 0;
      for (var each : settings.entrySet()) {
        files += writer.hostFiles(each.getKey(), Calls.get(each.getValue()));
      }
      writer.snapshot(
          bytes,
          sink -> fetch("etcd.db", sink),
          done -> progress.at("writing the backup", done, bytes));
      progress.at("test-restoring the snapshot");
      String[] tried = Calls.get(trial);
      writer.keys(Long.parseLong(tried[0]), sink -> fetch("etcd.keys", sink));
      writer.finish();
      return "%s (%s, revision %d, %s keys, %d files); its test restore %s the live data"
          .formatted(
              file,
              Sizes.inWords(Files.size(file)),
              revision,
              tried[1],
              files,
              byHash ? "matches" : "has as many keys as");
    }
  }

  private static Script script(String title) {
    return Script.of(title, "graft/etcd/backup.sh").with("scratch", SCRATCH).with("seconds", EACH);
  }

  private String[] words(Script script) {
    Output output = host.run(script, LIMIT);
    if (!output.ok()) {
      throw new StepException(
          Code.BACKUP,
          "%s: the step to %s failed, and no backup was written:\n%s"
              .formatted(host.name(), output.script(), output.tail()),
          Next.on(host.name(), "df -h /var/backups")
              .then(
                  Next.kubegraft("status --deep")
                      .as("shows whether the members have the same data"))
              .thenApply());
    }
    return output.stdout().strip().split(" +");
  }

  private void fetch(String name, OutputStream sink) {
    Output output = host.download("cat " + SCRATCH + "/" + name, sink, LIMIT);
    if (!output.ok()) {
      throw output.failure(host.name());
    }
  }

  private byte[] settings(Host from) {
    ByteArrayOutputStream archive = new ByteArrayOutputStream();
    String script =
        Script.of("read keys and settings", "graft/etcd/backup-files.sh")
            .with("most", MOST_SETTINGS >> 10)
            .text();
    Output output;
    int attempts = 0;
    do {
      archive.reset();
      output = from.drain(script, archive, EACH);
    } while (!output.ok() && ++attempts < SETTINGS_ATTEMPTS);
    if (!output.ok()) {
      throw output.failure(from.name());
    }
    output
        .stderr()
        .lines()
        .filter(line -> line.startsWith("skipped "))
        .forEach(line ->
            skipped.add(from.name() + ":" + Reported.line(line.substring("skipped ".length()))));
    return archive.toByteArray();
  }

  private String keep(int count) {
    try {
      return "; " + folder.keep(count, file).size() + " older deleted";
    } catch (IOException e) {
      throw new StepException(
          Code.BACKUP,
          file
              + " was written and test-restored, but an older one can't be deleted: "
              + e.getMessage(),
          Next.here("ls -la " + Shell.word(action.folder())),
          e);
    }
  }

  /// Its trial is part of making it.
  @Override
  public void verify(Progress progress) {}
}

package io.kubegraft.run;

import io.kubegraft.remote.PlainWords;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Where one run leaves what it planned and did: `run.json`, `plan.json`, `events.jsonl`,
/// `proof.json`, `log.txt`, and of all these but the log one page to look at, `report.html`.
///
/// Readable by its owner alone. The events are on disk, not merely written, before the run goes on,
/// so that after a crash of the controller the last line tells what was in hand. Nothing is read
/// back to resume: a resumed run looks at the cluster.
public final class RunFolder implements AutoCloseable {
  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

  /// The files of a run.
  public static final String SETTING = "run.json";

  public static final String PLAN = "plan.json";
  public static final String JOURNAL = "events.jsonl";
  public static final String PROOF = "proof.json";
  public static final String LOG = "log.txt";
  public static final String REPORT = "report.html";

  /// A file of its own that nobody reads: a process that closes any file loses every lock that it
  /// has on it, and a run's own process may read its journal while it goes on.
  private static final String LOCK = "lock";

  /// The runs of this process, which must not even open their locks to find out.
  private static final Set<Path> OWN = ConcurrentHashMap.newKeySet();

  /// What a run takes, rather more than less.
  private static final int ROOM = 1 << 20;

  private static final System.Logger LOGGER = System.getLogger(RunFolder.class.getName());

  private final Path path;

  /// Not a channel: that would close under a thread that is interrupted.
  private final FileOutputStream events;

  private final FileOutputStream lock;

  /// Whether the last line could not be written.
  private boolean torn;

  private RunFolder(Path path, FileOutputStream events, FileOutputStream lock) {
    this.path = path;
    this.events = events;
    this.lock = lock;
  }

  /// Nothing can be kept of a run, or no longer.
  public static final class UnusableException extends RuntimeException {
    private static final long serialVersionUID = 1;

    UnusableException(String message) {
      super(message);
    }

    UnusableException(String message, IOException cause) {
      super(message + ": " + PlainWords.of(cause), cause);
    }
  }

  /// What keeps somebody from keeping something there.
  public static UnusableException unusable(String what, IOException why) {
    return new UnusableException(what, why);
  }

  /// `$XDG_STATE_HOME/kubegraft/runs`, or `~/.local/state/kubegraft/runs`; the home of the user
  /// that the system knows where HOME is not set, as for services and jobs.
  ///
  /// @throws UnusableException if there is no home at all
  public static Path root(Map<String, String> environment) {
    return root(environment, System.getProperty("user.home", ""));
  }

  static Path root(Map<String, String> environment, String ofTheUser) {
    // A relative path is to be passed over, says the convention.
    Optional<Path> state = folder(environment.getOrDefault("XDG_STATE_HOME", ""));
    return state
        .or(() ->
            folder(environment.getOrDefault("HOME", ""))
                .or(() -> folder(ofTheUser))
                .map(home -> home.resolve(".local").resolve("state")))
        .orElseThrow(() ->
            new UnusableException(
                "there is no directory for the run journal: neither XDG_STATE_HOME nor HOME is set,"
                    + " and this user has no home directory"))
        .resolve("kubegraft")
        .resolve("runs");
  }

  private static Optional<Path> folder(String text) {
    return text.startsWith("/") ? Optional.of(Path.of(text)) : Optional.empty();
  }

  /// Tries whether a run could be kept there, with as much as one takes, and leaves nothing.
  ///
  /// @throws UnusableException if it couldn't
  public static void tryOut(Path root) {
    Path there = root;
    while (!Files.exists(there) && there.getParent() != null) {
      there = there.getParent();
    }
    try {
      Path trial = Files.createTempFile(there, ".kubegraft-trial-", "");
      try (FileOutputStream out = new FileOutputStream(trial.toFile())) {
        out.write(new byte[ROOM]);
        out.getFD().sync();
      } finally {
        Files.deleteIfExists(trial);
      }
    } catch (IOException e) {
      throw new UnusableException("the run journal can't be written to " + root, e);
    }
  }

  /// Makes the folder of a new run.
  public static RunFolder create(Path root, Instant now) {
    byte[] salt = new byte[2];
    new SecureRandom().nextBytes(salt);
    Path path = root.resolve(STAMP.format(now) + "-" + HexFormat.of().formatHex(salt));
    try {
      Files.createDirectories(
          path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      FileOutputStream events =
          new FileOutputStream(Files.createFile(path.resolve(JOURNAL)).toFile());
      FileOutputStream lock = new FileOutputStream(path.resolve(LOCK).toFile());
      lock(lock);
      OWN.add(path);
      return new RunFolder(path, events, lock);
    } catch (IOException e) {
      throw new UnusableException("the run directory can't be created in " + root, e);
    }
  }

  /// Held until the process ends, however it ends: so others can tell a run at work from one that
  /// was cut off. Where the file system has no locks every unfinished run looks cut off.
  private static void lock(FileOutputStream file) {
    try {
      if (file.getChannel().tryLock() == null) {
        LOGGER.log(System.Logger.Level.INFO, "the run directory is locked by another process");
      }
    } catch (IOException e) {
      LOGGER.log(System.Logger.Level.INFO, "the run directory can't be locked", e);
    }
  }

  /// Whether the process that keeps this run is still there.
  public static boolean isAtWork(Path run) {
    if (OWN.contains(run)) {
      return true;
    }
    try (FileChannel lock = FileChannel.open(run.resolve(LOCK), StandardOpenOption.WRITE)) {
      return lock.tryLock() == null;
    } catch (IOException e) {
      return false;
    }
  }

  /// When a run's folder was made, which its name tells; the beginning of time for another folder.
  public static Instant created(Path run) {
    String name = run.getFileName().toString();
    int salt = name.lastIndexOf('-');
    try {
      return STAMP.parse(salt < 0 ? name : name.substring(0, salt), Instant::from);
    } catch (DateTimeParseException e) {
      return Instant.EPOCH;
    }
  }

  /// The runs that are kept, newest first.
  public static List<Path> list(Path root) {
    if (!Files.isDirectory(root)) {
      return List.of();
    }
    try (Stream<Path> runs = Files.list(root)) {
      return runs.filter(Files::isDirectory).sorted(java.util.Comparator.reverseOrder()).toList();
    } catch (IOException e) {
      throw new UnusableException("the runs in " + root + " can't be listed", e);
    }
  }

  /// What a run has told, as far as it was kept: line by line, the first `most` bytes of it.
  static List<String> journal(Path run, int most) throws IOException {
    try (InputStream in = Files.newInputStream(run.resolve(JOURNAL))) {
      return new String(in.readNBytes(most), StandardCharsets.UTF_8).lines().toList();
    }
  }

  public String id() {
    return path.getFileName().toString();
  }

  public Path path() {
    return path;
  }

  /// @param name one of the files of a run
  public void write(String name, String text) {
    try {
      Files.writeString(path.resolve(name), text);
    } catch (IOException e) {
      throw new UnusableException(name + " can't be written to " + path, e);
    }
  }

  /// Adds a line, and returns when it is on disk.
  ///
  /// @throws UnusableException if it isn't
  public synchronized void append(String line) {
    try {
      // A line that was lost may have left its beginning.
      events.write(((torn ? "\n" : "") + line + "\n").getBytes(StandardCharsets.UTF_8));
      events.getFD().sync();
      torn = false;
    } catch (IOException e) {
      torn = true;
      throw new UnusableException("the journal in " + path + " can't be written", e);
    }
    // What was written to a file that somebody has deleted nobody will ever read.
    if (!Files.exists(path.resolve(JOURNAL))) {
      throw new UnusableException("the journal in " + path + " was deleted during the run");
    }
  }

  @Override
  public void close() {
    OWN.remove(path);
    try (lock) {
      events.close();
    } catch (IOException e) {
      // Every line was on disk when it was added; nothing is left to be written.
      LOGGER.log(System.Logger.Level.WARNING, "the journal in " + path + " can't be closed", e);
    }
  }
}

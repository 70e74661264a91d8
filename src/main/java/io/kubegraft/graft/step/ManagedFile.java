package io.kubegraft.graft.step;

import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.Script;
import java.io.ByteArrayInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/// A text file that a host has already, and that a step changes. It keeps its owner and mode, and a
/// link stays a link.
///
/// Where a program has to load the change, a copy of the file as it is loaded lies beside it until
/// then. Probes read that copy in the file's place (disk.sh, files.sh), so after a run that was
/// killed in between the next plan has the step again.
public final class ManagedFile {
  public static final String LOADED = ".kubegraft-loaded";
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final Host host;
  private final String path;
  private final Code code;
  private final boolean inPlace;

  /// @param code of a failure
  public ManagedFile(Host host, String path, Code code) {
    this(host, path, code, false);
  }

  private ManagedFile(Host host, String path, Code code, boolean inPlace) {
    this.host = host;
    this.path = path;
    this.code = code;
    this.inPlace = inPlace;
  }

  /// For a file that a container may have mounted by itself. It is written into, not replaced, or
  /// the container would go on with the old one. Its text has one character for each byte: people
  /// write comments in any encoding.
  public ManagedFile mounted() {
    return new ManagedFile(host, path, code, true);
  }

  public String path() {
    return path;
  }

  public String text() {
    return host.read(path)
        .map(bytes -> new String(bytes, charset()))
        .orElseThrow(() ->
            new StepException(
                code,
                host.name() + ": there is no " + path,
                Next.on(host.name(), "ls -l " + Shell.word(path)).thenApply()));
  }

  private Charset charset() {
    return inPlace ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8;
  }

  boolean isLink() {
    return host.run(script("look at " + path).then("test -L \"$f\""), LIMIT).ok();
  }

  /// Leaves a copy with the time in its name, as Kubespray does.
  public void backUp() {
    backUpAs(path);
  }

  /// The same beside another name.
  public void backUpAs(String name) {
    host.must(
        script("save " + path)
            .with("name", name)
            .then("cp -p \"$f\" \"$name.$(date -u +%Y-%m-%d@%H:%M:%S)~\""),
        LIMIT);
  }

  /// Whole or not at all.
  public void replace(String text) {
    byte[] bytes = text.getBytes(charset());
    if (inPlace) {
      Output output =
          host.feed(
              script("write " + path).file("graft/step/fill.sh").text(),
              new ByteArrayInputStream(bytes),
              LIMIT);
      if (!output.ok()) {
        throw output.failure(host.name());
      }
    } else {
      host.write(
          host.must(script("find " + path).then("readlink -f \"$f\""), LIMIT).strip(),
          bytes,
          host.modeOf(path));
    }
  }

  /// Whether an earlier run has changed it, and ended before its program loaded that.
  public boolean isLoadDue() {
    return host.read(path + LOADED).isPresent();
  }

  /// Gives it this text, and has its program load it. If that fails, the text from before comes
  /// back and is loaded.
  ///
  /// @param load reloads or restarts the program, and throws if that fails
  public void change(String text, Runnable load) {
    String before = text();
    boolean due = isLoadDue();
    host.must(
        script("save the original of " + path)
            .file("graft/step/original.sh")
            .then("save_original \"$f\" " + LOADED),
        LIMIT);
    if (!text.equals(before)) {
      replace(text);
    }
    Optional<String> failed = Rollback.failureOf(load);
    if (failed.isEmpty()) {
      loaded();
      return;
    }
    // Once the file is as it was, the next plan has the step again without the copy.
    Runnable unchanged = due ? () -> {} : this::loaded;
    String back = "";
    if (text.equals(before)) {
      unchanged.run();
    } else {
      back =
          "\n"
              + Rollback.to(
                  "the old file",
                  () -> {
                    replace(before);
                    Optional<String> again = Rollback.failureOf(load);
                    unchanged.run();
                    return again;
                  });
    }
    if (due) {
      back += "\nIf you load it by hand, delete " + path + LOADED + " afterwards.";
    }
    throw new StepException(
        code,
        "%s: the new %s was not loaded: %s%s"
            .formatted(
                host.name(),
                path,
                failed.get().replaceFirst("^" + Pattern.quote(host.name() + ": "), ""),
                back),
        Next.on(host.name(), "journalctl -n 50").as("shows why; when that is fixed:").thenApply());
  }

  private void loaded() {
    host.must("rm -f " + Shell.quote(path + LOADED), LIMIT);
  }

  private Script script(String title) {
    return Script.of(title).with("f", path);
  }
}

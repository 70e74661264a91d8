package io.kubegraft.session;

import io.kubegraft.plan.Plan;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.PlainWords;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The file in which a saved plan is: written whole or not at all, for its owner alone, and never
/// over something else.
public record PlanFile(Path path) {
  /// What can't be done is said before anything is connected to.
  public void check() {
    String why = obstacle();
    if (!why.isEmpty()) {
      throw new InputException(
          "the plan can't be saved to " + path + ": " + why, Next.words("choose another file"));
    }
  }

  private String obstacle() {
    if (Files.isDirectory(path)) {
      return "it is a directory";
    }
    if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)
        && !Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
      return "it is a link or a device";
    }
    Path folder = folder();
    if (!Files.isDirectory(folder)) {
      return "there is no directory " + folder;
    }
    if (!Files.isWritable(folder)) {
      return "permission denied in " + folder;
    }
    try {
      if (Files.exists(path) && Files.size(path) > 0) {
        SavedPlan.read(text());
      }
      return "";
    } catch (SavedPlan.UnusableException e) {
      return e.flaw() == SavedPlan.Flaw.NO_PLAN ? "it exists, and is not a saved plan" : "";
    } catch (IOException e) {
      return PlainWords.of(e);
    }
  }

  private Path folder() {
    Path folder = path.toAbsolutePath().getParent();
    return folder == null ? path.toAbsolutePath() : folder;
  }

  private String text() throws IOException {
    return new String(Files.readAllBytes(path), StandardCharsets.UTF_8);
  }

  /// @param command that made the plan, as words
  public void save(Plan plan, String cluster, List<String> command) {
    String text = SavedPlan.of(plan, cluster, command).json();
    try {
      // A temporary file is its owner's alone from the start.
      Path whole = Files.createTempFile(folder(), ".kubegraft-plan-", "");
      try {
        try (FileOutputStream out = new FileOutputStream(whole.toFile())) {
          out.write(text.getBytes(StandardCharsets.UTF_8));
          out.getFD().sync();
        }
        Files.move(whole, path, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(whole);
      }
    } catch (IOException e) {
      throw new RefusedException(
          Code.OUTPUT,
          "the plan can't be saved to " + path + ": " + PlainWords.of(e) + ". Nothing was saved",
          Next.here("df -h " + Shell.word(folder().toString())));
    }
  }

  /// The command that carries it out.
  public Next apply() {
    return Next.here("kubegraft apply " + word());
  }

  private String word() {
    return Shell.word(path.toString());
  }

  public SavedPlan read() {
    try {
      SavedPlan plan = SavedPlan.read(text());
      if (!plan.version().equals(SavedPlan.ownVersion())) {
        throw new InputException(
            path
                + " was saved by "
                + plan.version()
                + ", and this is "
                + SavedPlan.ownVersion()
                + ": another version may do the same steps differently",
            again(plan));
      }
      return plan;
    } catch (SavedPlan.UnusableException e) {
      throw switch (e.flaw()) {
        case NO_PLAN ->
            new InputException(
                path + " is not a saved plan",
                Next.here("kubegraft apply -i " + word()).as("if it is an inventory").then(save()));
        case DAMAGED ->
            new InputException(path + " is corrupt: part of the saved plan is missing", save());
        case OTHER_FORMAT ->
            new InputException(
                path + " was saved by another version of kubegraft, in another format", save());
      };
    } catch (NoSuchFileException e) {
      throw new InputException(
          "there is no saved plan " + path,
          save()
              .then(
                  Next.here("kubegraft apply -i INVENTORY --limit " + word())
                      .as("if it is a host")));
    } catch (IOException e) {
      throw new InputException(
          "the saved plan " + path + " can't be read: " + PlainWords.of(e),
          Next.here("ls -ld " + word()));
    }
  }

  private Next save() {
    return Next.here("kubegraft plan -i INVENTORY --out " + word()).as("saves a new plan");
  }

  /// The command that saves the same wishes anew.
  Next again(SavedPlan plan) {
    return Next.here(
            "kubegraft "
                + plan.command().stream().map(CommandWords::shown).collect(Collectors.joining(" "))
                + " --out "
                + word())
        .as("saves a new plan");
  }

  /// The words of the command that made the plan, with what is hidden in the file.
  ///
  /// @param variables of `-e`, as given now
  public List<String> words(SavedPlan plan, List<String> variables) {
    List<String> secret =
        variables.stream().filter(value -> !plan.command().contains(value)).toList();
    if (secret.size() != plan.hidden()) {
      throw new InputException(
          plan.hidden() == 0
              ? path + " was saved without -e " + secret.getFirst().replaceFirst("=.*", "=…")
              : "the values of -e are not in " + path + ", because they may be secret",
          plan.hidden() == 0
              ? again(plan)
              : Next.here(
                      "kubegraft apply "
                          + word()
                          + " "
                          + String.join(
                              " ",
                              Collections.nCopies(
                                  (int) plan.hidden(), "-e " + CommandWords.HIDDEN)))
                  .as("with the same values as for the plan"));
    }
    return CommandWords.filled(plan.command(), secret);
  }

  /// @param why the words in the file are no command
  public InputException damaged(@Nullable String why) {
    return new InputException(path + " is corrupt: its command can't be used: " + why, save());
  }
}

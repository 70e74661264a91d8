package io.kubegraft.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Asks the programs of releases about settings, and remembers the answers: a plan is made twice,
/// and most hosts ask the same. Nothing is run whose checksum is wrong.
public final class Trials {
  private final Map<Path, Optional<Sha256>> sums = new ConcurrentHashMap<>();
  private final Map<Path, Optional<Minor>> glibc = new HashMap<>();
  private final Map<Question, Answer> answers = new HashMap<>();
  private final FileTrials files = new FileTrials(this);

  /// Would this program start with these arguments?
  public record Question(Release.Stored program, List<String> arguments) {}

  /// @param unknown why it could not be asked
  public record Answer(List<RefusedSetting> refused, Optional<String> unknown) {}

  /// Those that can't be read, or are not what was fetched.
  public List<Release.Stored> damaged(List<Release.Stored> files) {
    Map<Release.Stored, Boolean> found = SideBySide.each(files, this::isWhole);
    return files.stream().filter(file -> !found.getOrDefault(file, false)).toList();
  }

  /// The same for their files.
  public FileTrials files() {
    return files;
  }

  boolean isWhole(Release.Stored file) {
    return has(file.path(), file.sha256());
  }

  public boolean isWhole(StoredCompanion file) {
    return has(file.path(), file.sha256());
  }

  /// Whether a file has this checksum.
  public boolean has(Path file, Sha256 sum) {
    return sums.computeIfAbsent(
            file,
            _ -> {
              try {
                return Optional.of(Sha256.of(file));
              } catch (IOException e) {
                return Optional.empty();
              }
            })
        .equals(Optional.of(sum));
  }

  /// The glibc that a kubelet needs; empty if it needs none, or can't be read.
  public Optional<Minor> glibc(Release.Stored program) {
    return glibc(program.path());
  }

  /// The same of a companion's programs.
  public Optional<Minor> glibc(StoredCompanion programs) {
    return glibc(programs.path());
  }

  private Optional<Minor> glibc(Path file) {
    return glibc.computeIfAbsent(
        file,
        _ -> {
          try {
            return NeededGlibc.of(file);
          } catch (IOException e) {
            // Its checksum tells that it is damaged.
            return Optional.empty();
          }
        });
  }

  /// @param questions by whoever asks
  public <T> Map<T, Answer> ask(Map<T, Question> questions) {
    answers.putAll(
        SideBySide.each(
            questions.values().stream().distinct().filter(it -> !answers.containsKey(it)).toList(),
            this::answer));
    Map<T, Answer> all = new LinkedHashMap<>();
    questions.forEach(
        (who, question) -> all.put(who, Objects.requireNonNull(answers.get(question))));
    return all;
  }

  private Answer answer(Question question) {
    if (!isWhole(question.program())) {
      return new Answer(List.of(), Optional.of("its checksum is wrong"));
    }
    try {
      return new Answer(refused(question.program(), question.arguments()), Optional.empty());
    } catch (IOException e) {
      return new Answer(List.of(), Optional.of(String.valueOf(e.getMessage())));
    }
  }

  private static List<RefusedSetting> refused(Release.Stored stored, List<String> arguments)
      throws IOException {
    if (!stored.file().isImage()) {
      return new ProgramTrial(stored.path()).refuses(arguments);
    }
    Path folder = Files.createTempDirectory("kubegraft-trial");
    Path program = folder.resolve(stored.file().program());
    try {
      new ImageArchive(stored.path()).extract(stored.file().program(), program);
      return new ProgramTrial(program).refuses(arguments);
    } finally {
      Files.deleteIfExists(program);
      Files.delete(folder);
    }
  }
}

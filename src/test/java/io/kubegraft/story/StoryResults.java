package io.kubegraft.story;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// A file with the latest result of each story, and the rule for when a result counts.
record StoryResults(Checkout checkout, Path file) {
  static final String FILE = ".ci/stories.tsv";
  private static final String HEADER = "story\tresult\tversion\tcommit\tseconds\tfinished\tadd-ons";

  /// The tracked results, which a release needs.
  StoryResults(Checkout checkout) {
    this(checkout, checkout.root().resolve(FILE));
  }

  /// @param addons where the story's add-on images came from; empty if it has none
  record Result(
      String story,
      boolean passed,
      String version,
      String commit,
      long seconds,
      Instant finished,
      String addons) {
    private static Result parse(Path file, String line) {
      if (!line.matches(
          "\\w+\t(passed|failed)\t[0-9.]+\t[0-9a-f]{7,40}\t\\d{1,9}\t[-0-9]{10}T[:0-9]{8}Z(\t[^\t]+)?")) {
        throw new IllegalArgumentException(
            "%s has a line that is not a result: %s\nNext: delete that line".formatted(file, line));
      }
      String[] fields = line.split("\t");
      return new Result(
          fields[0],
          fields[1].equals("passed"),
          fields[2],
          fields[3],
          Long.parseLong(fields[4]),
          Instant.parse(fields[5]),
          fields.length > 6 ? fields[6] : "");
    }

    private String line() {
      return "%s\t%s\t%s\t%s\t%s\t%s\t%s"
              .formatted(
                  story, passed ? "passed" : "failed", version, commit, seconds, finished, addons)
              .strip()
          + "\n";
    }
  }

  /// Files from several machines may be concatenated or merged: the newest line of a story wins.
  Map<String, Result> latest() {
    return (Files.exists(file()) ? LocalProgram.read(file()) : "")
        .lines()
        .filter(line -> !line.isBlank() && !line.startsWith("story\t"))
        .map(line -> Result.parse(file, line))
        .collect(
            Collectors.toMap(
                Result::story,
                result -> result,
                (one, other) -> one.finished().isAfter(other.finished()) ? one : other,
                TreeMap::new));
  }

  void add(Result result) {
    Map<String, Result> all = latest();
    all.put(result.story(), result);
    LocalProgram.write(
        file(),
        all.values().stream().map(Result::line).collect(Collectors.joining("", HEADER + "\n", "")));
  }

  /// Why the story must run before a release; empty if its latest pass counts.
  Optional<String> whyPending(StoryClass story) {
    Result result = latest().get(story.name());
    if (result == null || !result.version().equals(checkout.version())) {
      return Optional.of("has not run for " + checkout.version());
    }
    if (!result.passed()) {
      return Optional.of("failed on " + result.commit());
    }
    return checkout
        .changesSince(result.commit())
        .map(paths ->
            paths.stream()
                .filter(story::isAffectedBy)
                .findFirst()
                .map(path -> path + " changed after " + result.commit()))
        .orElse(Optional.of(result.commit() + " is not in this branch's history"));
  }
}

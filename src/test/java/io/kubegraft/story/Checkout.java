package io.kubegraft.story;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The sources under test: their version and their Git history.
record Checkout(Path root) {
  static final Checkout CURRENT = new Checkout(LocalProgram.CHECKOUT);

  /// The version without `-SNAPSHOT`, so results count for the release that they lead to.
  String version() {
    return Pattern.compile("(?m)^  <version>([0-9.]+)")
        .matcher(LocalProgram.read(root.resolve("pom.xml")))
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }

  /// HEAD, unless uncommitted changes make the sources differ from it.
  Optional<String> commit() {
    return changesSince("HEAD")
        .filter(List::isEmpty)
        .map(_ -> git("rev-parse", "--short=8", "HEAD").mustBeOk().strip());
  }

  /// The paths that differ from that commit, committed or not, apart from results and docs. Empty
  /// if the commit is not in the history of HEAD.
  Optional<List<String>> changesSince(String commit) {
    if (!Files.exists(root.resolve(".git"))
        || git("merge-base", "--is-ancestor", commit, "HEAD").exit() != 0) {
      return Optional.empty();
    }
    return Optional.of(
        Stream.of(
                git("diff", "--name-only", "--no-renames", commit),
                git("ls-files", "--others", "--exclude-standard"))
            .flatMap(ended -> ended.mustBeOk().lines())
            .filter(path -> !path.equals(StoryResults.FILE) && !path.endsWith(".md"))
            .toList());
  }

  /// Stories run as root, and the checkout may belong to another user.
  LocalProgram.Ended git(String... words) {
    return LocalProgram.run(
        Stream.concat(
                Stream.of("git", "-c", "safe.directory=*", "-C", root.toString()), Stream.of(words))
            .toList());
  }
}

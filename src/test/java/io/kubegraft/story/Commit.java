package io.kubegraft.story;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// What is checked out. It alone decides which stories run, and where they kill.
///
/// @param seed from its hash
/// @param changes paths: of what is not committed, then of each of the last commits
record Commit(long seed, List<List<String>> changes) {
  /// Several commits land together, and the last one is often about the manual.
  private static final int COMMITS = 10;

  /// Sources without their history have no changes.
  static Commit in(Path checkout) {
    if (!Files.exists(checkout.resolve(".git"))) {
      return new Commit(0, List.of());
    }
    List<List<String>> changes = new ArrayList<>();
    changes.add(
        Stream.concat(
                git(checkout, "diff", "--name-only", "HEAD").lines(),
                git(checkout, "ls-files", "--others", "--exclude-standard").lines())
            .toList());
    String log = git(checkout, "log", "-" + COMMITS, "--name-only", "--format=%x00");
    for (String commit : log.substring(1).split("\0")) {
      changes.add(commit.strip().lines().toList());
    }
    return new Commit(
        Long.parseLong(git(checkout, "rev-parse", "HEAD").substring(0, 8), 16), changes);
  }

  /// The tests run as root, and the checkout may be somebody else's.
  static String git(Path checkout, String... words) {
    return LocalProgram.run(
            Stream.concat(
                    Stream.of("git", "-c", "safe.directory=*", "-C", checkout.toString()),
                    Stream.of(words))
                .toList())
        .mustBeOk();
  }
}

package io.kubegraft.cli.runs;

import io.kubegraft.problem.Next;
import io.kubegraft.run.RunFolder;
import io.kubegraft.session.InputException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Parameters;

/// Which run is meant.
final class RunChoice {
  private static final Next LIST = Next.here("kubegraft runs").as("lists all");

  @Parameters(
      arity = "0..1",
      paramLabel = "ID",
      description =
          "An ID from kubegraft runs, or a prefix or suffix of one (default: the newest run).")
  private @Nullable String id;

  /// Its folder.
  Path folder() {
    Path root = RunFolder.root(System.getenv());
    return pick(RunFolder.list(root), root);
  }

  private Path pick(List<Path> runs, Path root) {
    String asked = id;
    if (runs.isEmpty()) {
      throw new InputException("there are no runs yet in " + root, LIST);
    }
    if (asked == null) {
      return runs.getFirst();
    }
    List<Path> exactly = runs.stream().filter(run -> name(run).equals(asked)).toList();
    List<Path> found =
        exactly.isEmpty()
            ? runs.stream()
                .filter(run -> name(run).startsWith(asked) || name(run).endsWith(asked))
                .toList()
            : exactly;
    if (found.isEmpty()) {
      throw new InputException("there is no run " + asked + " in " + root, LIST);
    }
    if (found.size() > 1) {
      throw new InputException(
          asked
              + " matches "
              + found.size()
              + " runs: "
              + String.join(", ", found.stream().limit(5).map(RunChoice::name).toList())
              + (found.size() > 5 ? ", …" : ""),
          LIST);
    }
    return found.getFirst();
  }

  private static String name(Path run) {
    return run.getFileName().toString();
  }
}

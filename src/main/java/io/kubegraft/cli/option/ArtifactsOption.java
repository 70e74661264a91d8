package io.kubegraft.cli.option;

import io.kubegraft.operation.fetch.ArtifactSource;
import io.kubegraft.operation.upgrade.ReleaseCache;
import io.kubegraft.problem.Shell;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/// Where hosts get binaries and images that they can't copy from a node.
public final class ArtifactsOption {
  @Option(
      names = "--artifacts",
      paramLabel = "DIR",
      description =
          "Take binaries and images that no node has from this directory, filled by `kubegraft fetch -i`, and download nothing.")
  private Optional<Path> directory = Optional.empty();

  public ArtifactSource source() {
    return directory
        .map(path ->
            new ArtifactSource(path.toAbsolutePath().normalize(), ArtifactSource.Mode.OFFLINE))
        .orElseGet(() ->
            new ArtifactSource(ReleaseCache.folder(System.getenv()), ArtifactSource.Mode.CACHE));
  }

  /// The option as it was typed, after a space.
  String words() {
    return directory.map(path -> " --artifacts " + Shell.word(path.toString())).orElse("");
  }
}

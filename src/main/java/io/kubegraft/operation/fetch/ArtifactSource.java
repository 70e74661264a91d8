package io.kubegraft.operation.fetch;

import io.kubegraft.layout.Blueprint;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.release.Release;
import io.kubegraft.release.ReleaseFolder;
import io.kubegraft.release.Version;
import io.kubegraft.remote.PlainWords;
import io.kubegraft.session.RefusedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// The directory that new hosts are installed from.
public record ArtifactSource(Path directory, Mode mode) {
  public static final Next OFFLINE =
      Next.applyWith("--artifacts DIR")
          .as("downloads nothing; kubegraft fetch fills DIR on any machine");

  public enum Mode {
    /// `--artifacts`: nothing is downloaded.
    OFFLINE,
    /// Missing files are downloaded.
    CACHE,
    /// The same, for hosts that are not known yet.
    FETCH
  }

  /// The Kubernetes of an inventory that names none.
  public Version defaultVersion() {
    try {
      List<Version> present =
          mode == Mode.OFFLINE
              ? new ReleaseFolder(directory).releases().stream().map(Release::version).toList()
              : List.of();
      return present.isEmpty() || present.contains(Blueprint.DEFAULT_VERSION)
          ? Blueprint.DEFAULT_VERSION
          : present.getLast();
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  RefusedException unreadable(IOException why) {
    return new RefusedException(
        Code.RELEASE_FOLDER,
        directory + " can't be read: " + PlainWords.of(why),
        Next.here("ls -lR " + Shell.word(directory.toString())));
  }
}

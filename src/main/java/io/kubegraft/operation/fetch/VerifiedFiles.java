package io.kubegraft.operation.fetch;

import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.release.Architecture;
import io.kubegraft.release.Artifact;
import io.kubegraft.release.ArtifactDirectory;
import io.kubegraft.release.CompanionFile;
import io.kubegraft.release.CompanionFolder;
import io.kubegraft.release.Mirrors;
import io.kubegraft.release.Release;
import io.kubegraft.release.ReleaseFolder;
import io.kubegraft.release.StoredCompanion;
import io.kubegraft.release.Trials;
import io.kubegraft.release.Trouble;
import io.kubegraft.release.TroubleException;
import io.kubegraft.release.Version;
import io.kubegraft.session.RefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Finds files in an [ArtifactSource], checks their checksums, and downloads them if it may. Each
/// method throws a [RefusedException] if a file can't be had.
final class VerifiedFiles {
  private final ArtifactSource source;
  private final Downloads downloads;
  private final Version kubernetes;

  private interface Lookup<T> {
    Optional<T> find() throws IOException;
  }

  VerifiedFiles(ArtifactSource source, Mirrors mirrors, Version kubernetes) {
    this.source = source;
    this.downloads = Downloads.of(mirrors, source.directory());
    this.kubernetes = kubernetes;
  }

  Release release(Architecture architecture) {
    ReleaseFolder folder = new ReleaseFolder(source.directory());
    return get(
        folder.of(kubernetes, architecture),
        architecture,
        () -> folder.release(kubernetes, architecture),
        release -> new Trials().damaged(release.files()).isEmpty(),
        () ->
            downloads.releases(List.of(kubernetes), List.of(architecture)).stream()
                .flatMap(result -> result.troubles().stream())
                .toList());
  }

  StoredCompanion companion(CompanionFile file, Architecture architecture) {
    CompanionFolder folder = new CompanionFolder(source.directory());
    return get(
        folder.path(file, architecture),
        architecture,
        () -> folder.stored(file, architecture),
        stored -> new Trials().isWhole(stored),
        () ->
            downloads.companions(List.of(file), List.of(architecture)).stream()
                .flatMap(got -> got.trouble().stream())
                .toList());
  }

  ArtifactDirectory.Stored artifact(Artifact artifact, Architecture architecture) {
    ArtifactDirectory directory = new ArtifactDirectory(source.directory());
    return get(
        directory.path(artifact),
        architecture,
        () -> directory.stored(artifact),
        stored -> new Trials().has(directory.path(artifact), stored.sha256()),
        () -> downloads.artifact(artifact));
  }

  String text(Artifact.Manifest manifest, Architecture architecture) {
    artifact(manifest, architecture);
    try {
      return Files.readString(source.directory().resolve(manifest.place()));
    } catch (IOException e) {
      throw source.unreadable(e);
    }
  }

  private <T> T get(
      Path path,
      Architecture architecture,
      Lookup<T> lookup,
      Predicate<T> intact,
      Supplier<List<Trouble>> download) {
    try {
      Optional<T> stored = lookup.find();
      if (stored.filter(intact).isPresent()) {
        return stored.orElseThrow();
      }
      if (source.mode() == ArtifactSource.Mode.OFFLINE) {
        throw new RefusedException(
            stored.isEmpty() ? Code.RELEASE_FOLDER : Code.RELEASE_CHECKSUM,
            path
                + (stored.isEmpty() ? " is missing or incomplete" : " does not match its checksum"),
            Next.kubegraft(
                    "fetch --into %s --arch %s -e kube_version=%s"
                        .formatted(
                            Shell.word(source.directory().toString()),
                            architecture,
                            kubernetes.numbers()))
                .as("on a machine with internet access"));
      }
      List<Trouble> troubles = download.get();
      if (!troubles.isEmpty()) {
        throw refused(troubles);
      }
      return lookup.find().orElseThrow(() -> new NoSuchFileException(path.toString()));
    } catch (TroubleException e) {
      throw refused(List.of(e.trouble()));
    } catch (IOException e) {
      throw source.unreadable(e);
    }
  }

  private RefusedException refused(List<Trouble> troubles) {
    return downloads.refused(
        troubles,
        source.mode() == ArtifactSource.Mode.CACHE ? ArtifactSource.OFFLINE : Next.none());
  }
}

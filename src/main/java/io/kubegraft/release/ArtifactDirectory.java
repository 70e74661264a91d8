package io.kubegraft.release;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// The [Artifact]s in a directory of releases. Like a companion, a file is complete when its
/// checksum is next to it.
public record ArtifactDirectory(Path root) {
  /// @param size in bytes
  public record Stored(Artifact artifact, Sha256 sha256, long size) {}

  public Path path(Artifact artifact) {
    return root.resolve(artifact.place());
  }

  /// Empty unless it is complete.
  public Optional<Stored> stored(Artifact artifact) throws IOException {
    Optional<Sha256> sum = CompanionFolder.checksum(path(artifact));
    return sum.isEmpty()
        ? Optional.empty()
        : Optional.of(new Stored(artifact, sum.get(), Files.size(path(artifact))));
  }

  /// Downloads an artifact, unless an intact copy is there.
  ///
  /// @return whether it is new
  /// @throws TroubleException if it can't be downloaded
  public boolean fetch(Artifact artifact, ReleaseSite site, Fetch.Watcher watcher) {
    Path file = path(artifact);
    Path name = Path.of(artifact.place());
    CompanionFolder folder = new CompanionFolder(root);
    try {
      Optional<Sha256> sum = CompanionFolder.checksum(file);
      if (sum.isPresent() && sum.get().equals(Sha256.of(file))) {
        return false;
      }
      folder.reopen(file);
      switch (artifact) {
        case Artifact.Archive archive -> {
          Sha256 published = site.checksumIn(site.under(archive.path() + archive.sums()));
          download(site, site.under(archive.path()), Optional.of(published), artifact, watcher);
        }
        case Artifact.Manifest manifest ->
            download(site, site.under(manifest.path()), manifest.pinned(), artifact, watcher);
        case Artifact.Chart chart -> {
          ChartIndex.Entry entry = ChartIndex.find(site, chart);
          download(site, entry.address(), entry.sha256(), artifact, watcher);
        }
        case Artifact.Image image ->
            new RegistryImage(site, image.reference(), image.architecture())
                .save(file, name, watcher);
      }
      folder.complete(file, Sha256.of(file));
      watcher.fetched(name, Files.size(file));
      return true;
    } catch (IOException e) {
      throw new TroubleException(new Trouble.Unwritten(file, e));
    }
  }

  private void download(
      ReleaseSite site,
      URI address,
      Optional<Sha256> sum,
      Artifact artifact,
      Fetch.Watcher watcher) {
    Path name = Path.of(artifact.place());
    long size = site.size(address).orElse(0);
    new Download(site, address, sum, path(artifact))
        .run(here -> watcher.arrived(name, here, size), why -> watcher.brokeOff(name, why));
  }
}

package io.kubegraft.operation.fetch;

import io.kubegraft.graft.image.NodeRelease;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.release.Architecture;
import io.kubegraft.release.CompanionFile;
import io.kubegraft.release.Companions;
import io.kubegraft.release.Fetch;
import io.kubegraft.release.FolderImport;
import io.kubegraft.release.ReleaseFile;
import io.kubegraft.release.ReleaseFolder;
import io.kubegraft.release.Version;
import io.kubegraft.remote.Host;
import io.kubegraft.session.RefusedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// `fetch --from-node`: a release, and the companions that go with it, from a control plane that
/// runs them.
///
/// @param again the same command for another version
public record FetchFromNode(
    Host host, Path into, Companions companions, Function<String, Next> again) {
  /// @param companions those that the node has
  public record Taken(Fetch.Result release, List<Downloads.Got> companions) {}

  /// @throws RefusedException before anything is saved, if the node has not all of the release
  public Taken take(AskedRelease asked, Fetch.Watcher watcher) {
    NodeRelease node = NodeRelease.on(host);
    Version version = version(node, asked);
    Architecture machine =
        node.architecture().orElseThrow(() -> lacks("is neither amd64 nor arm64"));
    FolderImport folder = new FolderImport(into, machine, watcher);
    boolean isNew = folder.release(version, sources(node, version));
    List<Downloads.Got> got = new ArrayList<>();
    for (CompanionFile file : companions.files(version.minor())) {
      node.source(file)
          .map(source -> folder.companion(file, source))
          .ifPresent(saved -> got.add(new Downloads.Got(file, machine, saved, Optional.empty())));
    }
    return new Taken(
        new Fetch.Result(
            version,
            machine,
            new ReleaseFolder(into).of(version, machine),
            isNew ? ReleaseFile.values().length : 0,
            List.of()),
        got);
  }

  private Version version(NodeRelease node, AskedRelease asked) {
    Version runs = node.version().orElseThrow(() -> lacks("has no kubelet of a released version"));
    if (asked instanceof AskedRelease.Exactly(Version exact)
        ? !exact.equals(runs)
        : !asked.minor().equals(runs.minor())) {
      throw new RefusedException(
          Code.RELEASE_NODE,
          host.name() + " has another version: its kubelet is " + runs,
          again.apply(runs.numbers()).as("fetches that version"));
    }
    return runs;
  }

  private Map<ReleaseFile, FolderImport.Source> sources(NodeRelease node, Version version) {
    Map<ReleaseFile, FolderImport.Source> sources = new EnumMap<>(ReleaseFile.class);
    List<String> absent = new ArrayList<>();
    for (ReleaseFile file : ReleaseFile.values()) {
      node.source(file, version)
          .ifPresentOrElse(
              source -> sources.put(file, source),
              () -> absent.add((file.isImage() ? "the whole image " : "") + file.program()));
    }
    if (!absent.isEmpty()) {
      throw lacks("lacks this of " + version + ": " + String.join(", ", absent));
    }
    return sources;
  }

  private RefusedException lacks(String what) {
    return new RefusedException(
        Code.RELEASE_NODE,
        host.name() + " " + what,
        Next.words("name a control plane that runs this version, or omit --from-node"));
  }
}

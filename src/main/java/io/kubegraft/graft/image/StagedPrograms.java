package io.kubegraft.graft.image;

import io.kubegraft.graft.step.StepException;
import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.plan.step.UpgradeAction.ReleasedFile;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// The programs of a release that lie on a host, beside those that run.
record StagedPrograms(Host host, String version, List<ReleasedFile> files) {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  StagedPrograms {
    files = files.stream().filter(file -> file.image().isEmpty()).toList();
  }

  /// Script lines that make its folder, and remove those of versions that are in use by now, or
  /// never will be. Its path is in `$folder` then.
  static Script receiving(String title, String version) {
    return Script.of(title, "graft/image/release-folder.sh")
        .with("folder", UpgradeAction.folder(version));
  }

  /// Those that are not there, or not as they were released.
  List<ReleasedFile> missing() {
    if (files.isEmpty()) {
      return List.of();
    }
    List<String> names =
        host.must(
                Script.of("find the binaries of the release", "graft/image/release-missing.sh")
                    .with("folder", UpgradeAction.folder(version))
                    .arguments(
                        files.stream()
                            .flatMap(file -> Stream.of(file.sha256(), file.name()))
                            .toList()),
                LIMIT)
            .lines()
            .toList();
    return files.stream().filter(file -> names.contains(file.name())).toList();
  }

  void demandAll() {
    List<String> names = missing().stream().map(ReleasedFile::name).toList();
    if (!names.isEmpty()) {
      throw new StepException(
          Code.COPY_FAILED,
          host.name()
              + ": "
              + String.join(", ", names)
              + " in "
              + UpgradeAction.folder(version)
              + " does not match the release after the transfer",
          Next.on(host.name(), "df -h " + UpgradeAction.folder(version)).thenApply());
    }
  }
}

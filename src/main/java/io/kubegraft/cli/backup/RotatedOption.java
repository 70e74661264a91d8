package io.kubegraft.cli.backup;

import io.kubegraft.backup.BackupKey;
import io.kubegraft.backup.BackupReader;
import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.plan.etcd.BackupFit;
import io.kubegraft.problem.Next;
import io.kubegraft.session.InputException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/// For the commands that bring back a backup's data.
final class RotatedOption {
  @Option(
      names = "--accept-rotated",
      paramLabel = "KEY",
      description =
          "Continue although this was rotated after the backup: ca, etcd-ca, front-proxy-ca,"
              + " service-account-key or encryption-key. Repeatable.")
  private List<String> accepted = List.of();

  /// Reads the whole file.
  BackupFit fit(Path file, BackupKey key) {
    Set<Rotated> keys =
        accepted.stream()
            .map(name ->
                Stream.of(Rotated.values())
                    .filter(it -> it.id().equals(name))
                    .findFirst()
                    .orElseThrow(() ->
                        new InputException(
                            "--accept-rotated: there is no key " + name,
                            Next.words(
                                "use one of "
                                    + Stream.of(Rotated.values())
                                        .map(Rotated::id)
                                        .collect(Collectors.joining(", "))))))
            .collect(Collectors.toSet());
    return new BackupFit(BackupReader.inspect(file, key), keys);
  }
}

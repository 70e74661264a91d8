package io.kubegraft.plan.backup;

import io.kubegraft.cluster.backup.BackupContents;
import io.kubegraft.plan.etcd.BackupFit;
import java.util.Optional;

/// What was asked for.
///
/// @param stamp the time of the command
/// @param undo where the present is saved first; empty with `--no-undo`
public record RestoreRequest(BackupFit fit, String stamp, Optional<Undo> undo) {
  public record Undo(String folder, String series, String file) {}

  public BackupContents backup() {
    return fit.backup();
  }
}

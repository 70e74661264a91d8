package io.kubegraft.plan.step;

import io.kubegraft.cluster.node.NodeModel.ModelFile;

/// A file that no host has to copy from, so kubegraft writes it.
///
/// @param file its path, owner and mode
/// @param text empty for a folder
public record MadeFile(ModelFile file, String text) {
  public PlannedFile planned() {
    return new PlannedFile(file.path(), "kubegraft", "", file.size());
  }
}

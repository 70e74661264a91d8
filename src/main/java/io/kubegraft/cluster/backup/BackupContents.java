package io.kubegraft.cluster.backup;

import java.util.List;

/// A backup that was read to its end, and is whole.
///
/// @param file as it was typed
/// @param hostFiles their names in the archive
public record BackupContents(
    String file,
    BackupManifest manifest,
    long snapshotBytes,
    StoredKeys stored,
    List<String> hostFiles) {}

package io.kubegraft.release;

import java.nio.file.Path;

/// For tests that do not look at progress.
public final class SilentWatcher implements Fetch.Watcher {
  @Override
  public void arrived(Path file, long here, long size) {}

  @Override
  public void fetched(Path file, long size) {}

  @Override
  public void brokeOff(Path file, Trouble why) {}
}

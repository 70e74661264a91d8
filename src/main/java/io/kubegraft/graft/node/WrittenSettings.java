package io.kubegraft.graft.node;

import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;

/// The kernel settings and modules that kubegraft has saved on a host for its next boot.
public final class WrittenSettings {

  private WrittenSettings() {}

  /// Only the files change: what else runs on the host may rely on the kernel's present values.
  public static void takeBack(Host host) {
    host.must(
        Script.of("revert saved kernel settings", "graft/node/settings-back.sh"),
        Duration.ofMinutes(1));
  }
}

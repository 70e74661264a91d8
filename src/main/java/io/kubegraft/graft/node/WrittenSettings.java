package io.kubegraft.graft.node;

import io.kubegraft.observe.host.Script;
import io.kubegraft.remote.Host;
import java.time.Duration;

/// The kernel settings and modules that kubegraft has saved on a host for its next boot.
public final class WrittenSettings {
  private static final String SCRIPT = Script.beside(WrittenSettings.class, "settings-back.sh");

  private WrittenSettings() {}

  /// Only the files change: what else runs on the host may rely on the kernel's present values.
  public static void takeBack(Host host) {
    host.must("# take saved kernel settings back\n" + SCRIPT, Duration.ofMinutes(1));
  }
}

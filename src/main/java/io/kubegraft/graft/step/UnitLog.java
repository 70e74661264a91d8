package io.kubegraft.graft.step;

import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;

/// The end of a unit's log, since its last start.
public final class UnitLog {
  private UnitLog() {}

  public static String of(Host host, String unit, int lines) {
    return host.run(
            Script.of("read the log of " + unit, "graft/step/unit-log.sh")
                .with("unit", unit)
                .with("lines", lines)
                .then("unit_log \"$unit\" \"$lines\""),
            Duration.ofSeconds(30))
        .stdout()
        .strip();
  }
}

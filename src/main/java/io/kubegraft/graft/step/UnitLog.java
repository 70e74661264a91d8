package io.kubegraft.graft.step;

import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.remote.Script;
import java.time.Duration;

/// The end of a unit's log, since its last start.
public final class UnitLog {
  private UnitLog() {}

  /// The same for a message that must come out whatever happens.
  public static String orWhyNot(Host host, String unit, int lines) {
    try {
      return of(host, unit, lines);
    } catch (RemoteException e) {
      return "the log of " + unit + " can't be read: " + e.getMessage();
    }
  }

  /// @throws RemoteException if it can't be read
  public static String of(Host host, String unit, int lines) {
    return host.must(
            Script.of("read the log of " + unit, "graft/step/unit-log.sh")
                .with("unit", unit)
                .with("lines", lines)
                .then("unit_log \"$unit\" \"$lines\""),
            Duration.ofSeconds(30))
        .strip();
  }
}

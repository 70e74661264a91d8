package io.kubegraft.graft.reconfigure;

import io.kubegraft.graft.step.Heartbeat;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// A systemd timer that restores a host's files. kubegraft keeps extending it, so a slow start is
/// not rolled back, but a killed run or a lost connection is.
final class RollbackTimer implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration HEARTBEAT = Duration.ofSeconds(15);
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private final Host host;
  private final String token = UUID.randomUUID().toString();
  private Optional<Heartbeat> heartbeat = Optional.empty();

  private RollbackTimer(Host host) {
    this.host = host;
  }

  /// @param reload shell commands that make the component load the restored files
  static RollbackTimer arm(Host host, Collection<String> paths, String reload) {
    RollbackTimer timer = new RollbackTimer(host);
    String rollback =
        timer
            .script("roll back an unconfirmed change")
            .with("reload", reload)
            .then("roll_back \"$reload\"")
            .text();
    host.must(
        timer
            .script("arm the rollback timer")
            .with("rollback", rollback)
            .arguments(List.copyOf(paths))
            .then("arm " + TIMEOUT.toSeconds() + " \"$rollback\" \"$@\""),
        LIMIT);
    Script extend = timer.script("extend the rollback timer").then("extend");
    timer.heartbeat =
        Optional.of(new Heartbeat(HEARTBEAT, true, () -> host.must(extend, HEARTBEAT)));
    return timer;
  }

  /// @throws RemoteException if the host has already rolled back
  void confirm() {
    host.must(script("confirm the change").then("confirm"), LIMIT);
  }

  /// Through systemd, which finishes it if kubegraft dies.
  void rollBack() {
    host.must(
        script("roll back the change").then("! is_pending || systemctl start \"$unit.service\""),
        LIMIT);
  }

  /// Lets the timer expire, unless the change was confirmed or rolled back.
  @Override
  public void close() {
    heartbeat.ifPresent(Heartbeat::close);
  }

  private Script script(String title) {
    return Script.of(title, "graft/reconfigure/rollback.sh").with("token", token);
  }
}

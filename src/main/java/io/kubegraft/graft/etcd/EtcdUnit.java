package io.kubegraft.graft.etcd;

import io.kubegraft.graft.step.UnitLog;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;

/// etcd's systemd unit on a new member's host.
final class EtcdUnit {
  static final String NAME = "etcd.service";
  private static final String PATIENCE = "/run/systemd/system/" + NAME + ".d";
  private static final String SETTLE =
      "rm -f %1$s/kubegraft.conf; rmdir %1$s 2>/dev/null || :; systemctl daemon-reload"
          .formatted(PATIENCE);
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private final Host host;

  EtcdUnit(Host host) {
    this.host = host;
  }

  /// What systemd says of it, and how much of a database is on disk: while a snapshot arrives,
  /// nothing else tells that something goes on.
  ///
  /// @param active `ActiveState`
  /// @param sub `SubState`; `auto-restart` is between an end and the next start
  /// @param bytes on disk, a snapshot that is still arriving included
  /// @param database size of the database alone, which a snapshot becomes when it is whole
  record Watch(String active, String sub, long bytes, long database) {
    /// etcd tells systemd that it is ready when it serves clients.
    boolean ready() {
      return active.equals("active");
    }

    boolean ended() {
      return !active.equals("active") && !(active.equals("activating") && sub.startsWith("start"));
    }
  }

  Watch watch(String dataFolder) {
    String[] told =
        host.must(
                Script.of("check etcd.service", "graft/etcd/unit-state.sh")
                    .with("folder", dataFolder),
                LIMIT)
            .strip()
            .split(" ");
    return told.length == 4
        ? new Watch(told[0], told[1], Long.parseLong(told[2]) * 1024, Long.parseLong(told[3]))
        : new Watch("unknown", "unknown", 0, 0);
  }

  /// Doesn't wait for it to be ready, and keeps systemd from killing it for that after 90 s: a
  /// learner is ready only when it has the whole database. What keeps systemd from it lies in /run
  /// until {@link #settle}, or the next boot.
  void start() {
    host.must(
        Script.of("start etcd.service", "graft/etcd/unit-start.sh").with("patience", PATIENCE),
        LIMIT);
  }

  /// It is up: systemd's own rules hold again.
  void settle() {
    host.must(SETTLE, LIMIT);
  }

  /// Whether nothing lies in /run any more, where a run that was killed may have left it.
  boolean isSettled() {
    return host.run("[ ! -e %s/kubegraft.conf ]".formatted(PATIENCE), LIMIT).ok();
  }

  void stop() {
    host.must("systemctl stop " + NAME, LIMIT);
  }

  void stopAndDisable() {
    host.must(
        "set -e; systemctl stop %1$s; systemctl disable %1$s 2>/dev/null; ".formatted(NAME)
            + SETTLE,
        LIMIT);
  }

  boolean isEnabled() {
    return host.run("systemctl is-enabled --quiet " + NAME, LIMIT).ok();
  }

  /// The last lines of its log.
  List<String> log() {
    return UnitLog.orWhyNot(host, NAME, 12).lines().toList();
  }
}

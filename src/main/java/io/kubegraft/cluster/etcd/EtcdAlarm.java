package io.kubegraft.cluster.etcd;

import io.kubegraft.cluster.value.Health;
import java.util.Arrays;
import java.util.Optional;

/// What a member of etcd has raised about itself. All members tell of it, and it stays until
/// somebody disarms it.
public enum EtcdAlarm {
  NOSPACE(
      Health.Condition.NOSPACE_ALARM,
      "its database has reached its quota, and etcd accepts no writes (alarm NOSPACE)"),
  CORRUPT(
      Health.Condition.CORRUPT_ALARM, "its data differs from the other members' (alarm CORRUPT)");

  private final Health.Condition condition;
  private final String words;

  EtcdAlarm(Health.Condition condition, String words) {
    this.condition = condition;
    this.words = words;
  }

  /// Of the member that has raised it: "its …".
  public String inWords() {
    return words;
  }

  public Health.Condition condition() {
    return condition;
  }

  /// The first alarm that a member reports.
  public static Optional<EtcdAlarm> in(Health health) {
    return Arrays.stream(values()).filter(alarm -> health.has(alarm.condition)).findFirst();
  }
}

package io.kubegraft.cluster.etcd;

import io.kubegraft.cluster.value.Health;
import java.util.Arrays;
import java.util.Optional;

/// What a member of etcd has raised about itself. All members tell of it, and it stays until
/// somebody disarms it.
public enum EtcdAlarm {
  NOSPACE("its database has reached its quota, and etcd accepts no writes (alarm NOSPACE)"),
  CORRUPT("its data differs from the other members' (alarm CORRUPT)");

  private final String words;

  EtcdAlarm(String words) {
    this.words = words;
  }

  /// Of the member that has raised it: "its …".
  public String inWords() {
    return words;
  }

  /// The one of which somebody's health speaks.
  public static Optional<EtcdAlarm> in(Health health) {
    return Arrays.stream(values())
        .filter(alarm -> health.inWords().contains("alarm " + alarm.name()))
        .findFirst();
  }
}

package io.kubegraft.cluster.value;

import java.util.Set;

/// How something is. Unknown is not healthy.
public sealed interface Health {
  record Healthy() implements Health {}

  /// @param why what was seen
  /// @param conditions what decisions may depend on; `why` is only for display
  record Unhealthy(String why, Set<Condition> conditions) implements Health {
    public Unhealthy(String why) {
      this(why, Set.of());
    }
  }

  /// What an etcd member reports. An alarm is reported by all members, whichever raised it.
  enum Condition {
    NOSPACE_ALARM,
    CORRUPT_ALARM,
    NO_LEADER
  }

  default boolean has(Condition condition) {
    return this instanceof Unhealthy(_, Set<Condition> conditions)
        && conditions.contains(condition);
  }

  /// @param why what kept us from seeing
  record Unknown(String why) implements Health {}

  static Health healthy() {
    return new Healthy();
  }

  default boolean isHealthy() {
    return this instanceof Healthy;
  }

  /// In words, for a sentence: `healthy`, `unhealthy (…)`, `unknown (…)`.
  default String inWords() {
    return switch (this) {
      case Healthy() -> "healthy";
      case Unhealthy(String why, _) -> "unhealthy (" + why + ")";
      case Unknown(String why) -> "unknown (" + why + ")";
    };
  }
}

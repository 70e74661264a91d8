package io.kubegraft.plan.step;

import java.util.List;
import java.util.OptionalInt;

/// How a run treats a kind of step. Each {@link Action} states all of it: nothing has a default.
///
/// @param kind one word for ids, events and JSON
/// @param usualSeconds in the lab, for the forecast of a first upgrade; empty for other steps
public record Handling(
    String kind,
    Lane lane,
    Guarded guarded,
    Watched watched,
    Purpose purpose,
    List<Effect> effects,
    OptionalInt usualSeconds) {
  public Handling(
      String kind,
      Lane lane,
      Guarded guarded,
      Watched watched,
      Purpose purpose,
      List<Effect> effects) {
    this(kind, lane, guarded, watched, purpose, effects, OptionalInt.empty());
  }

  Handling usually(int seconds) {
    return new Handling(kind, lane, guarded, watched, purpose, effects, OptionalInt.of(seconds));
  }

  /// Beside which other steps it may run.
  public enum Lane {
    /// Beside any that the plan allows, whatever it disrupts.
    OPEN,
    /// The same, but {@link #ALONE} if the step has a {@link Disruption}.
    ALONE_IF_IT_DISRUPTS,
    ALONE,
    /// It restarts an API server, through which a host may be joining.
    ALONE_WITHOUT_JOINS,
    JOINS,
    PROXIES,
    DRAINS,
    COPIES,
    ETCD_COPIES
  }

  /// When the cluster must be healthy, by a fresh look, right before the step changes anything. No
  /// choice lets a step with a {@link Disruption} pass without that look.
  public enum Guarded {
    IF_IT_DISRUPTS,
    /// The same with a longer wait: an upgrade that was killed may still be restarting a server.
    IF_IT_DISRUPTS_WITH_PATIENCE,
    ALWAYS,
    /// Always, but one API server and etcd's quorum are enough.
    BY_THE_COORDINATOR
  }

  /// Whether a run that has such a step watches every API server and member of etcd.
  public enum Watched {
    WITH_WATCH,
    WITHOUT_WATCH
  }

  /// What it means for its host if the step is not done.
  public enum Purpose {
    /// The host has not arrived where the plan takes it.
    CHANGES_HOST,
    /// The host serves as before, and lacks news of a change elsewhere.
    UPDATES_HOST
  }
}

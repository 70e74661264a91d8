package io.kubegraft.plan.step;

import java.util.Locale;

/// Something that the users of the cluster will notice of a run, or that the run does to spare
/// them.
///
/// @param name `namespace/name` of a workload, or of another object that is affected
/// @param what one phrase, the same for all names that it applies to
public record Impact(Kind kind, String name, String what) {
  /// The name of the Kubernetes API, here and for `--accept-downtime`.
  public static final String API = "default/kubernetes";

  /// In the order in which they are shown.
  public enum Kind {
    /// The Kubernetes API is unavailable.
    API(true),
    /// No other node can run the workload's pods.
    NO_OTHER_NODE(true),
    /// A kubelet restarts under all ready pods, and none of them can be moved.
    SAME_NODE(true),
    SINGLE_REPLICA(true),
    /// Named by `--accept-downtime`.
    ACCEPTED(true),
    /// A restore replaces its pods.
    REPLACED(true),
    /// A restore returns a volume's attachment to another node.
    VOLUME(true),
    /// A restore makes a CronJob run again.
    CRON_JOB(false),
    /// It has one ready pod of several, so the run may have to stop.
    DEGRADED(false),
    /// One of its pods is evicted before a kubelet restarts.
    MOVED(false),
    SURGED(false);

    private final boolean outage;

    Kind(boolean outage) {
      this.outage = outage;
    }

    public boolean isOutage() {
      return outage;
    }

    /// Its name in JSON.
    public String id() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }
}

package io.kubegraft.cluster.checks;

import java.util.Optional;
import java.util.stream.Stream;

/// One thing that must still work after a change.
///
/// @param via the node whose API server is used, or on which the pod runs; empty if any will do
/// @param target the node, API, workload or pod that is checked; empty if the kind says it all
public record Check(Kind kind, String via, String target) {
  /// The IDs are stored in the cluster and printed in JSON.
  public enum Kind {
    TOKEN("token", "service account tokens"),
    KUBELET_LOGS("kubelet-logs", "kubelet logs"),
    AGGREGATED_API("aggregated-api", "aggregated API"),
    WRITE("write", "admission of a dry-run write"),
    ENDPOINT("endpoint", "the control plane endpoint"),
    SCHEDULER("scheduler", "the scheduler"),
    CONTROLLER_MANAGER("controller-manager", "the controller manager"),
    NODE_LEASE("node-lease", "node lease"),
    API_SERVICE("api-service", "the kubernetes Service"),
    CLUSTER_DNS("cluster-dns", "cluster DNS"),
    OUTSIDE_DNS("outside-dns", "DNS for outside names"),
    WORKLOAD("workload", "workload"),
    EVICTION("eviction", "evicted or rejected pod");

    private final String id;
    private final String title;

    Kind(String id, String title) {
      this.id = id;
      this.title = title;
    }

    public String id() {
      return id;
    }

    public static Optional<Kind> withId(String id) {
      return Stream.of(values()).filter(kind -> kind.id.equals(id)).findFirst();
    }

    /// Whether each API server is checked separately.
    public boolean isPerServer() {
      return this == TOKEN || this == KUBELET_LOGS || this == AGGREGATED_API || this == WRITE;
    }

    public boolean needsPod() {
      return this == API_SERVICE || this == CLUSTER_DNS || this == OUTSIDE_DNS;
    }

    /// Whether only the control plane can break it, and no application or add-on.
    public boolean isOfControlPlane() {
      return this == TOKEN || this == ENDPOINT || this == SCHEDULER || this == CONTROLLER_MANAGER;
    }
  }

  /// Stands for every check of a kind.
  public static Check of(Kind kind) {
    return new Check(kind, "", "");
  }

  public String inWords() {
    String subject = target.isEmpty() ? kind.title : kind.title + " " + preposition() + target;
    if (via.isEmpty()) {
      return subject;
    }
    return subject + (kind.isPerServer() ? " through the API server on " : " on ") + via;
  }

  private String preposition() {
    return kind == Kind.KUBELET_LOGS || kind == Kind.NODE_LEASE ? "of " : "";
  }
}

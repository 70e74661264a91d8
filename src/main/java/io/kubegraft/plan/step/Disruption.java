package io.kubegraft.plan.step;

import java.util.List;
import java.util.stream.Stream;

/// What a step does to what is already running.
public sealed interface Disruption {
  /// Nothing that runs notices.
  record None() implements Disruption {}

  /// Restarts components on a host that is in service.
  ///
  /// @param components process names such as `kube-scheduler`, or the constants below
  record Restarts(List<String> components, String host) implements Disruption {
    public static final String KUBELET = "kubelet";
    public static final String ETCD = "etcd";
    public static final String API_SERVER = "kube-apiserver";
    public static final String CONTROLLER_MANAGER = "kube-controller-manager";
    public static final String CONTROL_PLANE = "the control plane";
    public static final String SYSTEM = "the system";
    public static final String SYSTEM_IF_REQUIRED = "the system (if required)";

    public Restarts {
      components = List.copyOf(components);
    }

    public Restarts(String component, String host) {
      this(List.of(component), host);
    }

    public String what() {
      return String.join(", ", components).replaceFirst(", ([^,]+)$", " and $1");
    }

    /// Whether the host's API server restarts, if it has one.
    public boolean includesApiServer() {
      return Stream.of(API_SERVER, CONTROL_PLANE, SYSTEM, SYSTEM_IF_REQUIRED)
          .anyMatch(components::contains);
    }
  }

  /// Stops something on a host for good.
  record Stops(String what, String host) implements Disruption {}

  /// Changes who is a member of etcd, or who votes.
  record ChangesMembership(String what, EtcdShape before, EtcdShape after) implements Disruption {}

  /// Ends pods, which their controllers create again on other nodes.
  ///
  /// @param workloads what they are pods of, such as `default/web (2)`
  record Evicts(List<String> workloads, String host) implements Disruption {
    public Evicts {
      workloads = List.copyOf(workloads);
    }
  }

  static Disruption none() {
    return new None();
  }
}

package io.kubegraft.cluster.rolling;

import io.kubegraft.cluster.node.DaemonSet;
import java.util.List;
import java.util.Optional;

/// What may depend on hosts that are to leave, beside their pods.
///
/// @param volumes the PersistentVolumes that lie on a node or on a server, or that only some nodes
///   can use
/// @param settings of workloads; only those in which a name or an address of such a host stands
public record Dependents(List<Volume> volumes, List<Setting> settings) {
  public static final Dependents NONE = new Dependents(List.of(), List.of());

  public Dependents {
    volumes = List.copyOf(volumes);
    settings = List.copyOf(settings);
  }

  /// A PersistentVolume.
  ///
  /// @param claim `namespace/name` of the PersistentVolumeClaim that has it, or had it last
  /// @param path its folder or device on the node, if it is of type `local` or `hostPath`
  /// @param affinity which nodes can use it; empty if all can
  /// @param server from which nodes mount it, as with NFS or iSCSI
  public record Volume(
      String name,
      Optional<String> claim,
      Optional<String> path,
      List<DaemonSet.Term> affinity,
      Optional<String> server) {
    public Volume {
      affinity = List.copyOf(affinity);
    }

    public String inWords() {
      return name
          + claim.map(it -> " (claim " + it).orElse(" (no claim")
          + path.map(it -> ", " + it).orElse("")
          + server.map(it -> ", served by " + it).orElse("")
          + ")";
    }
  }

  /// A text that the pods of a workload are given.
  ///
  /// @param configMap in which the text stands; empty if it stands in the workload itself
  /// @param key the variable, flag or key of the ConfigMap whose value it is; may be empty
  public record Setting(Workload workload, Optional<String> configMap, String key, String text) {}

  /// @param kind DaemonSet, Deployment or StatefulSet
  public record Workload(String kind, String namespace, String name) {
    public String fullName() {
      return namespace + "/" + name;
    }
  }
}

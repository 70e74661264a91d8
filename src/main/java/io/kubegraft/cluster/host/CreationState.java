package io.kubegraft.cluster.host;

import java.util.List;

/// What `create` needs to know about a host, in addition to its [HostFacts].
///
/// @param identity of the cluster that `create` has claimed the host for; empty if there is none
/// @param clusterCa SHA-256 of the file; empty if the host has none, likewise `etcdCa`
/// @param apiServer the version in its API server's manifest; empty if it has none
/// @param cpuFlags from /proc/cpuinfo; empty on arm64
/// @param trustedSources the sources, such as CIDRs, whose packets a running firewalld accepts and
///   forwards
public record CreationState(
    Stage stage,
    String identity,
    String clusterCa,
    String etcdCa,
    String apiServer,
    boolean container,
    boolean mayLowerOomScore,
    List<String> cpuFlags,
    List<String> trustedSources) {
  /// One line: the stage and the identity. Only the first control plane's stage advances.
  public static final String MARKER = "/var/lib/kubegraft/creation";

  public enum Stage {
    NONE,
    /// etcd and the first control plane are being set up.
    BOOTSTRAP,
    /// The API works, and the other hosts are joining.
    JOINING,
    DONE
  }

  public boolean isBootstrapped() {
    return stage == Stage.JOINING || stage == Stage.DONE;
  }
}

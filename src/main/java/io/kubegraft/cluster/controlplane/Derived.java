package io.kubegraft.cluster.controlplane;

import io.kubegraft.cluster.value.Health;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// What is kept in many places and follows from who is control plane and who is etcd member, beyond
/// what a `ClusterState` holds of it.
///
/// @param apiServers by node; those that were asked
/// @param memberCertificates what etcd members show, by member ID; those that showed one
/// @param clusterInfoServer `server:` in ConfigMap kube-public/cluster-info, if it has one
/// @param hosts what was found on hosts, by inventory name; empty where none was opened
/// @param nodeNames by inventory name; a host that is missing here goes by its own
public record Derived(
    Map<String, Answer> apiServers,
    Map<String, Certificate> memberCertificates,
    Optional<String> clusterInfoServer,
    Map<String, OnHost> hosts,
    Map<String, String> nodeNames) {
  public Derived {
    nodeNames = Map.copyOf(nodeNames);
    apiServers = Map.copyOf(apiServers);
    memberCertificates = Map.copyOf(memberCertificates);
    hosts = Map.copyOf(hosts);
  }

  public static Derived nothing() {
    return new Derived(Map.of(), Map.of(), Optional.empty(), Map.of(), Map.of());
  }

  public String nodeName(String host) {
    return nodeNames.getOrDefault(host, host);
  }

  /// What an API server answers when it is asked by itself.
  ///
  /// @param version such as `v1.35.4`, empty if it did not say
  public record Answer(Health ready, String version, Optional<Certificate> certificate) {}

  /// A certificate as it is shown in a handshake.
  ///
  /// @param sans names and addresses in it
  public record Certificate(Set<String> sans, Instant ends) {
    public Certificate {
      sans = Set.copyOf(sans);
    }
  }

  /// What one host keeps.
  public sealed interface OnHost {
    /// @param upstreams host:port of the API servers that its local proxy leads to; empty without
    ///   one
    /// @param kubeconfigs `server:` of each kubeconfig, by path
    /// @param etcdPeers `ETCD_INITIAL_CLUSTER` in its /etc/etcd.env: peer URL by name
    /// @param certificateEnds when each certificate ends, by path
    /// @param haproxy whether its local proxy is one; else it is an nginx
    /// @param services without which it is no node, or no member, after its next boot
    /// @param front what it does for the API's one address
    record Files(
        List<String> upstreams,
        Map<String, String> kubeconfigs,
        Map<String, String> etcdPeers,
        Map<String, Instant> certificateEnds,
        boolean haproxy,
        List<Service> services,
        ApiFront front)
        implements OnHost {
      public Files {
        upstreams = List.copyOf(upstreams);
        kubeconfigs = Map.copyOf(kubeconfigs);
        etcdPeers = Map.copyOf(etcdPeers);
        certificateEnds = Map.copyOf(certificateEnds);
        services = List.copyOf(services);
      }

      public Files(
          List<String> upstreams,
          Map<String, String> kubeconfigs,
          Map<String, String> etcdPeers,
          Map<String, Instant> certificateEnds) {
        this(upstreams, kubeconfigs, etcdPeers, certificateEnds, false);
      }

      public Files(
          List<String> upstreams,
          Map<String, String> kubeconfigs,
          Map<String, String> etcdPeers,
          Map<String, Instant> certificateEnds,
          boolean haproxy) {
        this(upstreams, kubeconfigs, etcdPeers, certificateEnds, haproxy, List.of(), ApiFront.NONE);
      }

      public Optional<String> kubeletServer() {
        return Optional.ofNullable(kubeconfigs.get("/etc/kubernetes/kubelet.conf"));
      }
    }

    /// @param newHostKey whether the login was refused because the host's SSH key has changed
    record NotSeen(String why, boolean newHostKey) implements OnHost {
      public NotSeen(String why) {
        this(why, false);
      }
    }
  }

  /// A systemd unit.
  ///
  /// @param name such as `kubelet.service`
  /// @param running whether it runs, or is about to
  /// @param enabled whether it starts at boot
  public record Service(String name, boolean running, boolean enabled) {}
}

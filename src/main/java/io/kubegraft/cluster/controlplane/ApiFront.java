package io.kubegraft.cluster.controlplane;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// What a host runs of haproxy, keepalived and kube-vip. Which of it serves the API is for the plan
/// to judge.
///
/// @param parts which of these programs run
/// @param packages by part, the name of the package that it is from
/// @param servers host:port that its haproxy leads to
/// @param singledOut host:port to which a further backend leads alone
/// @param instances of its keepalived
/// @param realServers host:port that its keepalived itself leads to
/// @param kubeVip addresses that its kube-vip may have
/// @param held those of the virtual addresses that it has at this moment
/// @param names the addresses of each name at which its kubeconfigs ask for the API
/// @param unclear what is not understood in the files
public record ApiFront(
    Set<String> parts,
    Map<String, String> packages,
    List<String> servers,
    List<String> singledOut,
    List<Vrrp> instances,
    List<String> realServers,
    List<String> kubeVip,
    List<String> held,
    Map<String, List<String>> names,
    List<Unclear> unclear) {
  public static final String HAPROXY = "haproxy";
  public static final String KEEPALIVED = "keepalived";
  public static final String KUBE_VIP = "kube-vip";

  /// kube-vip as a DaemonSet: the API tells of it, not a host.
  public static final String KUBE_VIP_SET = "kube-vip-ds";

  public static final ApiFront NONE =
      new ApiFront(
          Set.of(), Map.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(),
          Map.of(), List.of());

  public ApiFront {
    parts = Set.copyOf(parts);
    packages = Map.copyOf(packages);
    servers = List.copyOf(servers);
    singledOut = List.copyOf(singledOut);
    instances = List.copyOf(instances);
    realServers = List.copyOf(realServers);
    kubeVip = List.copyOf(kubeVip);
    held = List.copyOf(held);
    names = Map.copyOf(names);
    unclear = List.copyOf(unclear);
  }

  /// What a host has that was set up like this one; from which address it speaks is not known.
  public ApiFront onAnotherHost() {
    List<Vrrp> its =
        instances.stream()
            .map(it -> new Vrrp(it.name, it.group, it.addresses, it.peers, Optional.empty()))
            .toList();
    return new ApiFront(
        parts, packages, servers, singledOut, its, realServers, kubeVip, List.of(), names, unclear);
  }

  /// A `vrrp_instance`.
  ///
  /// @param group its `vrrp_sync_group`, whose instances are always on the same host
  /// @param addresses that this host may have, and another one the next moment
  /// @param peers its `unicast_peer`, if it has such a list
  /// @param own the address from which this host speaks in it
  public record Vrrp(
      String name,
      Optional<String> group,
      List<String> addresses,
      Optional<List<String>> peers,
      Optional<String> own) {
    public Vrrp {
      addresses = List.copyOf(addresses);
      peers = peers.map(List::copyOf);
    }
  }

  /// @param where `FILE:LINE`
  /// @param change that makes it clear
  /// @param about the servers or virtual addresses that it concerns; none if it may concern any
  /// @param mayStop whether an instance of keepalived is known well enough to take it away whole
  public record Unclear(
      String where, String why, String change, List<String> about, boolean mayStop) {
    public Unclear {
      about = List.copyOf(about);
    }
  }
}

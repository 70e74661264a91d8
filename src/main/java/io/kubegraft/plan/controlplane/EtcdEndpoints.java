package io.kubegraft.plan.controlplane;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.host.Addresses;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// What follows from who is an etcd member: `--etcd-servers` of every API server, and the endpoints
/// in kubeadm's configuration.
///
/// Stale is what lacks a voter. A list in which no member is known at all is somebody's own way of
/// naming etcd (a load balancer, a DNS name) and left alone.
public final class EtcdEndpoints {
  private EtcdEndpoints() {}

  /// Whether kubeadm's configuration names other endpoints than these.
  public static boolean endpointsDiffer(ClusterState state, List<String> urls) {
    Set<String> named = plain(state.settings().etcdEndpoints());
    return !named.equals(plain(urls)) && names(named, state);
  }

  /// Whether the API server of a control plane lacks one of these.
  public static boolean serversLack(HostSpec host, ClusterState state, List<String> urls) {
    return server(host, state)
        .map(server -> plain(server.etcdServers()))
        .filter(named -> names(named, state))
        .filter(named -> !named.containsAll(plain(urls)))
        .isPresent();
  }

  /// Whether it lacks one of these, or names somebody who is no member any more.
  static boolean serversAreStale(HostSpec host, ClusterState state, List<String> urls) {
    Set<String> members =
        plain(state.etcd().members().stream().flatMap(it -> it.clientUrls().stream()).toList());
    members.addAll(plain(urls));
    return serversLack(host, state, urls)
        || server(host, state)
            .map(server -> plain(server.etcdServers()))
            .filter(named -> names(named, state))
            .filter(named -> !members.containsAll(named))
            .isPresent();
  }

  /// Whether it names others than these.
  static boolean serversDiffer(HostSpec host, ClusterState state, List<String> urls) {
    return server(host, state)
        .map(server -> plain(server.etcdServers()))
        .filter(named -> names(named, state))
        .filter(named -> !named.equals(plain(urls)))
        .isPresent();
  }

  public static Optional<ApiServer> server(HostSpec host, ClusterState state) {
    return state.api().servers().stream()
        .filter(server -> server.node().equals(host.nodeName()))
        .findFirst();
  }

  /// Whether an API server is down because each member of etcd that it asks is: told of the others
  /// it comes back.
  public static boolean isBlind(ApiServer server, ClusterState state) {
    Set<String> named = plain(server.etcdServers());
    return !server.ready().isHealthy()
        && names(named, state)
        && state.etcd().voters().stream()
            .filter(member -> member.health().isHealthy())
            .flatMap(member -> member.clientUrls().stream())
            .noneMatch(url -> named.contains(plain(url)));
  }

  private static boolean names(Set<String> named, ClusterState state) {
    return state.etcd().members().stream()
        .flatMap(member -> member.clientUrls().stream())
        .anyMatch(url -> named.contains(plain(url)));
  }

  /// Of these, what `there` does not name; one address may be spelled in several ways.
  public static List<String> lacking(Collection<String> wanted, Collection<String> there) {
    Set<String> known = there.stream().map(Addresses::canonical).collect(Collectors.toSet());
    return wanted.stream()
        .filter(name -> !known.contains(Addresses.canonical(name)))
        .distinct()
        .sorted()
        .toList();
  }

  private static Set<String> plain(Collection<String> urls) {
    return urls.stream().map(EtcdEndpoints::plain).collect(Collectors.toCollection(TreeSet::new));
  }

  private static String plain(String url) {
    return url.endsWith("/") ? url.substring(0, url.length() - 1) : url;
  }
}

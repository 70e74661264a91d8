package io.kubegraft.plan.controlplane;

import io.kubegraft.cluster.controlplane.ApiFront;
import io.kubegraft.cluster.controlplane.ApiFront.Unclear;
import io.kubegraft.cluster.controlplane.ApiFront.Vrrp;
import io.kubegraft.plan.host.Addresses;
import io.kubegraft.plan.role.HostPort;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// What of a host's haproxy, keepalived and kube-vip serves the API. Each is judged by itself:
/// others may use the same programs for something else.
///
/// @param endpoint the names and addresses of the cluster's endpoint
/// @param port of the endpoint
/// @param known API servers, also those that leave: host:port by the names of their nodes
record FrontShare(ApiFront front, List<String> endpoint, String port, Map<String, String> known) {
  /// Those that have the endpoint, and those that move with them.
  List<Vrrp> instances() {
    List<Vrrp> ours = front.instances().stream().filter(it -> isEndpoint(it.addresses())).toList();
    List<String> groups = ours.stream().flatMap(it -> it.group().stream()).toList();
    return front.instances().stream()
        .filter(it -> ours.contains(it) || it.group().filter(groups::contains).isPresent())
        .toList();
  }

  List<Vrrp> otherInstances() {
    List<Vrrp> ours = instances();
    return front.instances().stream().filter(it -> !ours.contains(it)).toList();
  }

  /// That move from host to host.
  List<String> addresses() {
    return Stream.concat(
            instances().stream().flatMap(it -> it.addresses().stream()),
            front.kubeVip().stream().filter(_ -> isEndpoint(front.kubeVip())))
        .toList();
  }

  /// Whether it can take the endpoint over.
  boolean movesAddress() {
    return !addresses().isEmpty();
  }

  List<String> parts() {
    return front.parts().stream()
        .filter(part ->
            switch (part) {
              case ApiFront.KEEPALIVED -> !instances().isEmpty();
              case ApiFront.KUBE_VIP -> isEndpoint(front.kubeVip());
              default -> leadsToServers() || (movesAddress() && mayLeadToServers());
            })
        .sorted()
        .toList();
  }

  /// Whether its haproxy does.
  boolean leadsToServers() {
    return front.servers().stream().anyMatch(this::isServer);
  }

  /// By names that no node has.
  private boolean mayLeadToServers() {
    return needsBalancer()
        || front.servers().stream().map(HostPort::port).anyMatch(this::isServersPort);
  }

  /// Whether no API server listens at the endpoint's port.
  boolean needsBalancer() {
    return !isServersPort(port);
  }

  private boolean isServersPort(String other) {
    return known.values().stream().map(HostPort::port).anyMatch(other::equals);
  }

  /// Whether keepalived itself leads to API servers.
  boolean hasRealServers() {
    return front.realServers().stream().anyMatch(this::isServer);
  }

  private boolean isServer(String server) {
    return known.containsValue(byAddress(server));
  }

  /// Also where a haproxy has the name of a node.
  String byAddress(String server) {
    return Optional.ofNullable(known.get(HostPort.host(server)))
        .filter(address -> HostPort.port(address).equals(HostPort.port(server)))
        .orElse(server);
  }

  List<Unclear> unclear() {
    return front.unclear().stream()
        .filter(it ->
            it.about().isEmpty()
                ? !endpoint.isEmpty()
                : it.about().stream()
                    .anyMatch(about ->
                        isServer(about)
                            || addresses().contains(about)
                            || isEndpoint(List.of(about))))
        .toList();
  }

  /// The same for a host that only learns who comes or goes: a keepalived without a list of peers
  /// is not touched for that. One that leaves is taken to have the same files.
  List<Unclear> unclearForAChange() {
    boolean untouched =
        !instances().isEmpty() && instances().stream().allMatch(it -> it.peers().isEmpty());
    return unclear().stream().filter(it -> !(untouched && it.mayStop())).toList();
  }

  private boolean isEndpoint(Collection<String> addresses) {
    List<String> spelled = endpoint.stream().map(Addresses::canonical).toList();
    return addresses.stream().map(Addresses::canonical).anyMatch(spelled::contains);
  }
}

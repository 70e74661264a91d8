package io.kubegraft.plan.node;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.host.Addresses;
import io.kubegraft.plan.role.Endpoint;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.role.HostsLines;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// A load balancer by a name that stands in /etc/hosts: Kubespray up to 2.28 writes its line beside
/// the block of all hosts, and no newcomer would resolve it.
public final class BalancerNames {
  private BalancerNames() {}

  /// Lines of the donor's /etc/hosts, `address name…`, with the names under which the API is asked
  /// and no others. A name by which each host means itself leads to an API server that answers
  /// until the newcomer has joined ({@link #own}).
  public static List<String> lines(NodeModel donor, ClusterSpec spec, ClusterState state) {
    return all(donor, state).stream()
        .map(line ->
            isOwn(line)
                ? HostPort.host(Endpoint.coordinator(spec, state))
                    + line.substring(line.indexOf(' '))
                : line)
        .distinct()
        .toList();
  }

  /// Names under which the API is asked on the host itself: at its own API server, or at a local
  /// proxy.
  public static List<String> own(NodeModel donor, ClusterState state) {
    return all(donor, state).stream()
        .filter(BalancerNames::isOwn)
        .flatMap(line -> Arrays.stream(line.split(" ")).skip(1))
        .distinct()
        .sorted()
        .toList();
  }

  private static boolean isOwn(String line) {
    return line.startsWith("127.") || line.startsWith("::1 ");
  }

  private static List<String> all(NodeModel donor, ClusterState state) {
    Set<String> names = new TreeSet<>();
    state.settings().controlPlaneEndpoint().map(HostPort::host).ifPresent(names::add);
    names.add(HostPort.hostOfUrl(donor.kubeletServer()));
    names.removeIf(name -> name.equals("localhost") || Addresses.isAddress(name));
    return donor.settings().hostsLines().stream()
        .flatMap(line -> {
          List<String> words = Arrays.asList(line.strip().split("\\s+"));
          List<String> wanted = words.stream().skip(1).filter(names::contains).toList();
          return wanted.isEmpty()
              ? Stream.empty()
              : Stream.of(words.getFirst() + " " + String.join(" ", wanted));
        })
        .distinct()
        .toList();
  }

  public static boolean isName(String endpoint) {
    return !Addresses.isAddress(HostPort.host(endpoint));
  }

  /// The same endpoint at the address that lines of /etc/hosts have for its name; empty where they
  /// have none.
  public static Optional<String> byAddress(String endpoint, List<String> lines) {
    String name = HostPort.host(endpoint);
    return HostsLines.addresses(name, lines).stream()
        .map(address -> HostPort.of(address, HostPort.port(endpoint)))
        .findFirst();
  }
}

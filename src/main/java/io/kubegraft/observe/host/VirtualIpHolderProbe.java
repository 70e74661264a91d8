package io.kubegraft.observe.host;

import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.value.UrlHost;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.remote.Script;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Finds the control plane that holds a virtual IP, without logging in to any other host. The
/// result only orders a plan: each step looks at its own host again.
public final class VirtualIpHolderProbe {
  private static final Duration LIMIT = Duration.ofSeconds(15);

  private VirtualIpHolderProbe() {}

  /// @return its node; empty if the endpoint is no virtual IP, or its holder can't be told
  public static Optional<String> read(Host from, String endpoint, List<ApiServer> servers) {
    Map<String, String> nodes = new TreeMap<>();
    servers.forEach(server -> server.address().ifPresent(it -> nodes.put(it, server.node())));
    URI url = UrlHost.ofEndpoint(endpoint);
    if (nodes.size() < 2 || nodes.containsKey(UrlHost.of(url))) {
      return Optional.empty();
    }
    try {
      List<String> holders =
          from.must(
                  Script.of(
                          "find the holder of the virtual IP", "observe/host/virtual-ip-holder.sh")
                      .with("endpoint", UrlHost.of(url))
                      .with("port", url.getPort())
                      .arguments(List.copyOf(nodes.keySet())),
                  LIMIT)
              .lines()
              .toList();
      // Hosts behind one router or proxy share a MAC address.
      return holders.size() == 1
          ? Optional.ofNullable(nodes.get(holders.getFirst()))
          : Optional.empty();
    } catch (RemoteException _) {
      return Optional.empty();
    }
  }
}

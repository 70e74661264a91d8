package io.kubegraft.graft.step;

import io.kubegraft.cluster.host.Reach;
import io.kubegraft.observe.host.HostProbe;
import io.kubegraft.remote.Host;
import java.net.URI;
import java.util.List;
import java.util.Map;

/// What a host finds when it tries to connect to ports of others.
public final class Reachability {
  private Reachability() {}

  /// By endpoint; what can't be told is absent.
  public static Map<String, Reach> tried(Host from, List<String> endpoints) {
    return HostProbe.reaches(from, endpoints);
  }

  /// `host:port` of a URL.
  public static String endpoint(String url) {
    URI uri = URI.create(url);
    return uri.getHost() + ":" + uri.getPort();
  }

  /// What to say of a way that is not as it should be.
  public static String closed(String endpoint, String from, Reach reach) {
    return endpoint
        + switch (reach) {
          case OPEN -> " can be reached from " + from;
          case REFUSED ->
              " can't be reached from " + from + " (connection refused: nothing listens there)";
          case SILENT ->
              " can't be reached from " + from + " (no response within 3 s): a firewall?";
          case NO_WAY ->
              " can't be reached from "
                  + from
                  + " (no route): a wrong address, a missing route, a firewall?";
        };
  }
}

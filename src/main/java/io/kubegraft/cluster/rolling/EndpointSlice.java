package io.kubegraft.cluster.rolling;

import java.util.List;

/// What matters of an EndpointSlice to know whether its Service is up.
///
/// @param service `namespace/name`
/// @param serving a few of the endpoints that accept requests; empty if none does
public record EndpointSlice(String name, String service, List<Endpoint> serving) {
  /// @param node and pod are empty for an endpoint outside the cluster
  public record Endpoint(String node, String pod) {}
}

package io.kubegraft.cluster.controlplane;

import java.util.List;
import java.util.Optional;

/// How nodes use the cluster's `controlPlaneEndpoint`.
///
/// @param kubeProxy URL by which kube-proxy asks for the API, where it runs
/// @param addresses to which the endpoint leads on the coordinator, if it is a name
/// @param localProxy whether workers have a proxy of their own for the API
public record EndpointUse(Optional<String> kubeProxy, List<String> addresses, boolean localProxy) {
  public EndpointUse {
    addresses = List.copyOf(addresses);
  }
}

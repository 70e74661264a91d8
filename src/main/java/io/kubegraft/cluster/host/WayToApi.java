package io.kubegraft.cluster.host;

import java.util.List;
import java.util.Optional;

/// What on one node would come between its programs and a new address of the API.
///
/// @param proxied its kubelet and kube-proxy, if they run with a proxy for https
/// @param forgets cloud-init's template of /etc/hosts, if it lacks what /etc/hosts has for the name
public record WayToApi(List<Proxied> proxied, Optional<String> forgets) {
  public WayToApi {
    proxied = List.copyOf(proxied);
  }

  /// @param variable `NO_PROXY`, or `no_proxy` where the program reads that
  /// @param exceptions its value
  public record Proxied(String program, String variable, String exceptions) {}
}

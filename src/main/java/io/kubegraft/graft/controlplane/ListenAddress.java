package io.kubegraft.graft.controlplane;

import io.kubegraft.cluster.value.UrlHost;
import java.net.URI;

/// Where something listens.
record ListenAddress(String host, int port) {
  /// @param text `host:port`, an IPv6 address in brackets
  static ListenAddress of(String text) {
    URI uri = URI.create("tcp://" + text);
    String host = UrlHost.of(uri);
    if (host.isEmpty() || uri.getPort() < 0) {
      throw new IllegalArgumentException("not host:port: " + text);
    }
    return new ListenAddress(host, uri.getPort());
  }
}

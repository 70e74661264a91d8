package io.kubegraft.cluster.value;

import java.net.URI;

/// The host of a URL as one connects to it: {@link URI} keeps the brackets around an IPv6 address,
/// and with them nothing can be resolved.
public final class UrlHost {
  private UrlHost() {}

  /// The URL of a `controlPlaneEndpoint`, whose port is optional.
  public static URI ofEndpoint(String endpoint) {
    boolean bareIpv6 = !endpoint.startsWith("[") && endpoint.split(":", -1).length > 2;
    String authority = bareIpv6 ? "[" + endpoint + "]" : endpoint;
    return URI.create("https://" + authority + (authority.matches(".*:\\d+") ? "" : ":6443"));
  }

  /// Empty if the URL has none.
  public static String of(URI url) {
    String host = url.getHost() == null ? "" : url.getHost();
    return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
  }
}

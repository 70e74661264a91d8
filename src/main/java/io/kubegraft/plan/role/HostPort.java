package io.kubegraft.plan.role;

/// `host:port`, also with an IPv6 address in brackets, and URLs that are no more than a scheme
/// before that.
public final class HostPort {
  private HostPort() {}

  public static String host(String hostPort) {
    String host = hasPort(hostPort) ? hostPort.substring(0, hostPort.lastIndexOf(':')) : hostPort;
    return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
  }

  public static String port(String hostPort) {
    return hasPort(hostPort) ? hostPort.substring(hostPort.lastIndexOf(':') + 1) : "6443";
  }

  public static String of(String host, String port) {
    return host.contains(":") ? "[" + host + "]:" + port : host + ":" + port;
  }

  /// The host of `https://host:port`.
  public static String hostOfUrl(String url) {
    return host(afterScheme(url));
  }

  /// The same scheme and port at another host.
  public static String urlAt(String host, String url) {
    String rest = afterScheme(url);
    return url.substring(0, url.length() - rest.length()) + of(host, port(rest));
  }

  public static String afterScheme(String url) {
    int scheme = url.indexOf("://");
    String rest = scheme < 0 ? url : url.substring(scheme + 3);
    return rest.endsWith("/") ? rest.substring(0, rest.length() - 1) : rest;
  }

  private static boolean hasPort(String text) {
    int colon = text.lastIndexOf(':');
    return (colon > text.lastIndexOf(']') && text.indexOf(':') == colon) || text.contains("]:");
  }
}

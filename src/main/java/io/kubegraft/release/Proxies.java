package io.kubegraft.release;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The proxies that the environment names: `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY`, in capitals
/// or not, as curl reads them.
final class Proxies {
  private static final int USUAL_PORT = 80;

  private final Optional<Way> forHttps;
  private final Optional<Way> forHttp;
  private final List<String> without;

  private record Way(String host, int port, Optional<Login> login) {}

  private Proxies(Optional<Way> forHttps, Optional<Way> forHttp, List<String> without) {
    this.forHttps = forHttps;
    this.forHttp = forHttp;
    this.without = without;
  }

  /// @throws TroubleException if a variable names no proxy that can be used
  static Proxies of(Map<String, String> environment) {
    return new Proxies(
        way(environment, "HTTPS_PROXY"),
        way(environment, "HTTP_PROXY"),
        Arrays.stream(value(environment, "NO_PROXY").map(Map.Entry::getValue).orElse("").split(","))
            .map(entry -> entry.strip().toLowerCase(Locale.ROOT))
            .filter(entry -> !entry.isEmpty())
            .toList());
  }

  /// The variable as it is written there, and what it says.
  private static Optional<Map.Entry<String, String>> value(
      Map<String, String> environment, String name) {
    return Stream.of(name.toLowerCase(Locale.ROOT), name)
        .filter(each -> !environment.getOrDefault(each, "").isBlank())
        .map(each -> Map.entry(each, environment.getOrDefault(each, "").strip()))
        .findFirst();
  }

  private static Optional<Way> way(Map<String, String> environment, String name) {
    return value(environment, name)
        .map(set -> {
          String text =
              set.getValue().contains("://") ? set.getValue() : "http://" + set.getValue();
          try {
            URI address = URI.create(text);
            String host = address.getHost();
            if (host != null && "http".equalsIgnoreCase(address.getScheme())) {
              int port = address.getPort() < 0 ? USUAL_PORT : address.getPort();
              return new Way(host, port, Login.in(address));
            }
          } catch (IllegalArgumentException e) {
            // Its message would show the value.
          }
          throw new TroubleException(new Trouble.BadProxy(set.getKey()));
        });
  }

  private Optional<Way> to(URI address) {
    Optional<Way> way = "https".equalsIgnoreCase(address.getScheme()) ? forHttps : forHttp;
    return way.filter(_ -> without.stream().noneMatch(entry -> covers(entry, address)));
  }

  /// The login that the proxy on the way there wants.
  Optional<Login> login(URI address) {
    return to(address).flatMap(Way::login);
  }

  /// `HOST:PORT` of the proxy on the way there.
  Optional<String> name(URI address) {
    return to(address).map(way -> way.host() + ":" + way.port());
  }

  /// For Java's client.
  ProxySelector selector() {
    return new ProxySelector() {
      @Override
      public List<Proxy> select(URI address) {
        return List.of(
            to(address)
                .map(way ->
                    new Proxy(
                        Proxy.Type.HTTP,
                        InetSocketAddress.createUnresolved(way.host(), way.port())))
                .orElse(Proxy.NO_PROXY));
      }

      @Override
      public void connectFailed(URI address, SocketAddress proxy, IOException why) {
        // Whoever asked is told.
      }
    };
  }

  /// @param entry a host, which stands for all below it too, an address, a network such as
  ///   `10.0.0.0/8`, or a star; the first two may have a port
  static boolean covers(String entry, URI address) {
    String host = bare(String.valueOf(address.getHost()).toLowerCase(Locale.ROOT));
    if (entry.equals("*")) {
      return true;
    }
    if (entry.contains("/")) {
      return isInNetwork(host, entry);
    }
    int colon = entry.lastIndexOf(':');
    boolean hasPort =
        colon > 0
            && entry.substring(colon + 1).matches("\\d+")
            && (entry.indexOf(':') == colon || entry.charAt(colon - 1) == ']');
    if (hasPort && !entry.substring(colon + 1).equals(Integer.toString(port(address)))) {
      return false;
    }
    String name = bare(hasPort ? entry.substring(0, colon) : entry).replaceFirst("^\\*?\\.", "");
    return host.equals(name) || host.endsWith("." + name);
  }

  private static int port(URI address) {
    if (address.getPort() >= 0) {
      return address.getPort();
    }
    return "https".equalsIgnoreCase(address.getScheme()) ? 443 : 80;
  }

  /// An IPv6 address stands in brackets where a port may follow.
  private static String bare(String host) {
    return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
  }

  private static boolean isInNetwork(String host, String network) {
    try {
      String[] parts = network.split("/", 2);
      byte[] asked = InetAddress.ofLiteral(host).getAddress();
      byte[] first = InetAddress.ofLiteral(parts[0]).getAddress();
      int bits = Integer.parseInt(parts[1]);
      if (asked.length != first.length || bits < 0 || bits > asked.length * 8) {
        return false;
      }
      for (int bit = 0; bit < bits; bit++) {
        int mask = 0x80 >> bit % 8;
        if ((asked[bit / 8] & mask) != (first[bit / 8] & mask)) {
          return false;
        }
      }
      return true;
    } catch (IllegalArgumentException e) {
      // A name is in no network, and such an entry covers nothing.
      return false;
    }
  }
}

package io.kubegraft.plan.host;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// `NO_PROXY` as Kubernetes' programs read it, which is Go's way and not curl's: only commas part
/// the entries, `.example.org` leaves example.org out, and no name is looked up.
public final class NoProxy {
  private static final Pattern NETWORK = Pattern.compile("(.+)/(\\d{1,3})");
  private static final Pattern WITH_PORT = Pattern.compile("(?:\\[(.+)]|([^:]+)):(\\d*)");

  private NoProxy() {}

  /// Whether a program with these exceptions asks that host itself, and not its proxy.
  public static boolean covers(String exceptions, String host, String port) {
    String asked = Addresses.canonical(host.toLowerCase(Locale.ROOT));
    return asked.equals("localhost")
        || (Addresses.isAddress(asked) && asked.matches("127\\..*|(0:){7}1"))
        || Stream.of(exceptions.toLowerCase(Locale.ROOT).split(","))
            .anyMatch(entry -> matches(entry.strip(), asked, port));
  }

  private static boolean matches(String entry, String host, String port) {
    Matcher network = NETWORK.matcher(entry);
    if (network.matches()) {
      return Addresses.inOneNetwork(network.group(1), host, Integer.parseInt(network.group(2)));
    }
    Matcher withPort = WITH_PORT.matcher(entry);
    if (withPort.matches()) {
      return (withPort.group(3).isEmpty() || withPort.group(3).equals(port))
          && names(withPort.group(withPort.group(1) == null ? 2 : 1), host);
    }
    return entry.equals("*") || (!entry.isEmpty() && names(entry, host));
  }

  private static boolean names(String name, String host) {
    if (Addresses.isAddress(host)) {
      return Addresses.canonical(name).equals(host);
    }
    String domain = name.startsWith("*.") ? name.substring(1) : name;
    return domain.startsWith(".") ? host.endsWith(domain) : ("." + host).endsWith("." + domain);
  }
}

package io.kubegraft.observe.front;

import io.kubegraft.remote.Host;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/// An address that a host has on a network interface.
public record HostAddress(String link, String address, int prefix) {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final Pattern LINE =
      Pattern.compile("(?m)^[0-9]+: +(\\S+) +inet6? ([0-9a-f.:]+)(?: peer [^ /]+)?/([0-9]{1,3}) ");

  /// Not those on lo and kube-ipvs0: there many hosts have the same one by design (BGP, direct
  /// routing).
  public static List<HostAddress> of(Host host) {
    return LINE.matcher(
            host.must(
                "# list addresses\nall=$(ip -o addr show scope global) &&"
                    + " printf '%s\\n' \"$all\" | sed '/: lo /d; /: kube-ipvs0 /d'",
                LIMIT))
        .results()
        .map(it -> new HostAddress(it.group(1), it.group(2), Integer.parseInt(it.group(3))))
        .toList();
  }

  /// In whichever spelling.
  public static boolean isAmong(String address, Collection<String> addresses) {
    return addresses.stream().map(HostAddress::spelled).anyMatch(spelled(address)::equals);
  }

  private static String spelled(String address) {
    try {
      return InetAddress.ofLiteral(address).getHostAddress();
    } catch (IllegalArgumentException _) {
      return address;
    }
  }
}

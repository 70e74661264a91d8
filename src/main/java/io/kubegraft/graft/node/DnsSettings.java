package io.kubegraft.graft.node;

import io.kubegraft.cluster.host.DnsClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Kubespray's settings for systemd-resolved, NetworkManager and dhclient, as texts.
///
/// Those for the last two take the place of the servers that the network gives to a host. So, as in
/// {@link ResolvConf}, the servers that a newcomer asked before stay, behind the donor's.
final class DnsSettings {
  private static final Map<DnsClient, Pattern> SERVERS =
      Map.of(
          DnsClient.RESOLVED, Pattern.compile("(?m)^DNS *= *(\\S.*)"),
          DnsClient.NETWORK_MANAGER, Pattern.compile("(?m)^servers *= *(\\S.*)"),
          DnsClient.DHCLIENT, Pattern.compile("(?m)^supersede domain-name-servers +([^;\\n]+)"));
  private static final Pattern BLOCK =
      Pattern.compile("(?ms)^# Ansible entries BEGIN$.*?^# Ansible entries END$\\n?");
  private static final Pattern SEARCH = Pattern.compile("(?m)^supersede domain-search +([^;\\n]+)");

  private DnsSettings() {}

  /// In the order in which they are asked.
  static List<String> servers(DnsClient client, String text) {
    return words(serversIn(client, text));
  }

  private static Matcher serversIn(DnsClient client, String text) {
    return SERVERS.getOrDefault(client, BLOCK).matcher(text);
  }

  private static List<String> words(Matcher list) {
    return list.find()
        ? Pattern.compile("[^\\s,;\"]+")
            .matcher(list.group(1))
            .results()
            .map(it -> it.group())
            .toList()
        : List.of();
  }

  /// @param own the newcomer's file as it is; empty if it has none
  /// @param ownServers those that the newcomer asks now
  static String forNewcomer(
      DnsClient client, String donors, String own, Collection<String> ownServers) {
    return switch (client) {
      case RESOLVED -> donors;
      case NETWORK_MANAGER ->
          withServers(client, ended(sections(donors, true)), ownServers) + sections(own, false);
      case DHCLIENT ->
          withServers(client, ended(block(donors)), ownServers) + BLOCK.matcher(own).replaceAll("");
    };
  }

  /// Kubespray's block of /etc/resolv.conf, from that of dhclient.conf: dhclient writes the former
  /// anew, without the marks.
  static String asResolvConf(String dhclientConf) {
    String block = block(dhclientConf);
    List<String> lines = new ArrayList<>(List.of("# Ansible entries BEGIN"));
    List<String> search = words(SEARCH.matcher(block));
    if (!search.isEmpty()) {
      lines.add("search " + String.join(" ", search));
    }
    servers(DnsClient.DHCLIENT, block).forEach(server -> lines.add("nameserver " + server));
    lines.add("# Ansible entries END\n");
    return String.join("\n", lines);
  }

  private static String block(String text) {
    Matcher block = BLOCK.matcher(text);
    return block.find() ? block.group() : "";
  }

  /// Of NetworkManager's file the sections on DNS servers, with what stands before the first
  /// section; or all others.
  private static String sections(String text, boolean ofDns) {
    return Stream.of(text.split("(?m)(?=^\\[)"))
        .filter(section -> ofDns == (section.startsWith("[global-dns") || !section.startsWith("[")))
        .collect(Collectors.joining());
  }

  private static String ended(String text) {
    return text.isEmpty() || text.endsWith("\n") ? text : text + "\n";
  }

  private static String withServers(DnsClient client, String text, Collection<String> own) {
    List<String> servers = servers(client, text);
    String more =
        own.stream()
            .filter(server -> !servers.contains(server))
            .filter(server -> !server.startsWith("127.") && !server.equals("::1"))
            // NetworkManager drops an address with a link's name, such as fe80::1%eth0.
            .filter(server -> !server.contains("%"))
            // dhclient refuses its whole file for an IPv6 address in this option.
            .filter(server -> client != DnsClient.DHCLIENT || !server.contains(":"))
            .distinct()
            .map(","::concat)
            .collect(Collectors.joining());
    Matcher list = serversIn(client, text);
    return list.find() ? text.substring(0, list.end()) + more + text.substring(list.end()) : text;
  }
}

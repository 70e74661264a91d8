package io.kubegraft.plan.node;

import io.kubegraft.cluster.host.DnsClient;
import io.kubegraft.cluster.host.HostFacts.Resolver;
import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.plan.host.Needs;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Note;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Which of Kubespray's DNS settings a newcomer gets: those that its donor has for a program that
/// it runs, too.
///
/// @param own what the newcomer has; likewise `donors`
record NodeDns(String host, Resolver own, Resolver donors, NodeModel donor) {
  private static final String RESOLV_CONF = "/etc/resolv.conf";
  private static final String STUB = "127.0.0.53";

  /// Whether /etc/resolv.conf gets Kubespray's block. A dhclient that runs reads its own settings
  /// only when it starts again.
  boolean writesResolvConf() {
    boolean byDhclient = donor.site().dnsClients().contains(DnsClient.DHCLIENT);
    boolean donorHas = hasBlock() || (byDhclient && decides(DnsClient.DHCLIENT, donors));
    return donorHas
        && !decides(DnsClient.RESOLVED, own)
        && (own.keeper().isEmpty()
            || (byDhclient
                && decides(DnsClient.DHCLIENT, own)
                && own.clients().contains(DnsClient.DHCLIENT)));
  }

  /// Whether Kubespray wrote the donor's resolv.conf, and nobody writes over it.
  private boolean hasBlock() {
    return donors.ofKubespray() && donors.keeper().isEmpty();
  }

  List<DnsClient> clients() {
    return ofDonor()
        .filter(own.clients()::contains)
        .filter(client -> client != DnsClient.DHCLIENT || resolvesServices())
        .toList();
  }

  private Stream<DnsClient> ofDonor() {
    return donor.site().dnsClients().stream().sorted();
  }

  /// Whether programs on the host will ask the cluster's DNS.
  boolean resolvesServices() {
    return writesResolvConf()
        || ofDonor()
            .filter(client -> client != DnsClient.DHCLIENT)
            .anyMatch(client -> own.clients().contains(client) && decides(client, own));
  }

  /// Whether it chooses the servers that programs on that host ask.
  private static boolean decides(DnsClient client, Resolver host) {
    boolean resolved =
        host.keeper().contains("systemd")
            || host.loopback().getOrDefault(RESOLV_CONF, List.of()).contains(STUB);
    return client == DnsClient.RESOLVED
        ? resolved
        : !resolved && host.keeper().contains(client.program());
  }

  List<Note> notes() {
    List<Note> notes = new ArrayList<>();
    if (isWorseOff()) {
      notes.add(
          new Note(
              host
                  + ": "
                  + (hasBlock() ? keptByAnother() : withoutTheDonorsFile())
                  + ". Pods use cluster DNS; the host itself keeps its current DNS servers"
                  + (hasBlock() ? "" : ", and can't resolve Services until Kubespray's next run")));
    }
    if (own.clients().contains(DnsClient.NETWORK_MANAGER)
        && !donors.clients().contains(DnsClient.NETWORK_MANAGER)
        && donor.site().paths().stream().noneMatch(it -> it.startsWith("/etc/NetworkManager/"))) {
      notes.add(
          new Note(
              host
                  + ": NetworkManager runs there and not on "
                  + donor.host()
                  + ". It may take over the pod network's interfaces: list them as"
                  + " unmanaged-devices in a file in /etc/NetworkManager/conf.d"));
    }
    return notes;
  }

  /// Not where the newcomer gets all that the donor has, and it has no effect on either.
  private boolean isWorseOff() {
    return !resolvesServices()
        && (hasBlock()
            || ofDonor().anyMatch(client -> decides(client, donors))
            || ofDonor()
                .anyMatch(client -> client != DnsClient.DHCLIENT && !clients().contains(client)));
  }

  private String keptByAnother() {
    return "another service manages its /etc/resolv.conf ("
        + (own.keeper().isEmpty() ? DnsClient.RESOLVED.program() : own.keeper())
        + "), so kubegraft does not change it";
  }

  private String withoutTheDonorsFile() {
    DnsClient client =
        ofDonor()
            .filter(it -> decides(it, donors))
            .findFirst()
            .orElseGet(() -> ofDonor().findFirst().orElseThrow());
    return "%s has cluster DNS in %s, but %s does not manage this host's /etc/resolv.conf"
        .formatted(donor.host(), client.file(), client.program());
  }

  /// The kubelet hands a file on to CoreDNS as its upstream servers. In a pod a loopback address is
  /// the pod itself. Where the donor has the same, the cluster gets along with it.
  Optional<LeftOut> trouble() {
    Optional<String> named = Needs.resolvConf(donor);
    String path = named.orElse(RESOLV_CONF);
    List<String> servers = own.loopback().getOrDefault(path, List.of());
    // Where its configuration names no file, kubeadm chooses systemd-resolved's list of servers.
    boolean byKubeadm =
        named.isEmpty()
            && !donor.kubelet().kubeadmFlags().isEmpty()
            && own.clients().contains(DnsClient.RESOLVED);
    if (servers.isEmpty()
        || byKubeadm
        || donors.loopback().containsKey(path)
        || (path.equals(RESOLV_CONF) && writesResolvConf())) {
      return Optional.empty();
    }
    return Optional.of(
        new LeftOut(
            host,
            Code.HOST_NEEDS,
            ("its %s has only DNS servers on the host itself (%s). The kubelet's configuration of"
                    + " %s gives this file to pods (resolvConf), so CoreDNS on this node would"
                    + " forward to itself")
                .formatted(path, String.join(", ", servers), donor.host()),
            (servers.contains(STUB)
                    ? Next.on(host, "ln -sf /run/systemd/resolve/resolv.conf " + path)
                        .as("systemd-resolved's list of the real servers")
                    : Next.words("put the network's DNS servers into " + path + " on " + host))
                .thenPlan()));
  }
}

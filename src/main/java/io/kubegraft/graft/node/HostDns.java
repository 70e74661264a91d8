package io.kubegraft.graft.node;

import io.kubegraft.cluster.host.DnsClient;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.plan.step.Action.Finish;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.FileMode;
import io.kubegraft.remote.Host;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The files by which systemd-resolved, NetworkManager and dhclient make a newcomer ask the
/// cluster's DNS, as on its donor.
final class HostDns {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  /// They keep Kubespray's options in /etc/resolv.conf: Debian's, and Red Hat's.
  private static final List<String> HOOKS =
      List.of("/etc/dhcp/dhclient-exit-hooks.d/zdnsupdate", "/etc/dhcp/dhclient.d/zdnsupdate.sh");

  /// Where Kubespray up to v2.23 put what is now a drop-in.
  private static final String OLD_RESOLVED = "/etc/systemd/resolved.conf";

  private final Host donor;
  private final Host newcomer;
  private final Finish action;

  HostDns(Host donor, Host newcomer, Finish action) {
    this.donor = donor;
    this.newcomer = newcomer;
    this.action = action;
  }

  /// The texts that the newcomer does not have yet, by path.
  Map<String, String> missing() {
    Map<String, String> texts = new LinkedHashMap<>();
    if (action.dnsClients().isEmpty()) {
      return texts;
    }
    List<String> servers = ResolvConf.allServers(text(newcomer, ResolvConf.PATH).orElse(""));
    for (DnsClient client : action.dnsClients()) {
      String own = text(newcomer, client.file()).orElse("");
      String wanted = DnsSettings.forNewcomer(client, donors(client), own, servers);
      if (!wanted.equals(own)) {
        texts.put(client.file(), wanted);
      }
    }
    if (action.dnsClients().contains(DnsClient.DHCLIENT)) {
      for (String hook : HOOKS) {
        text(donor, hook)
            .filter(text -> !text(newcomer, hook).equals(Optional.of(text)))
            .ifPresent(text -> texts.put(hook, text));
      }
    }
    return texts;
  }

  String donors(DnsClient client) {
    return text(donor, client.file())
        .or(() -> client == DnsClient.RESOLVED ? text(donor, OLD_RESOLVED) : Optional.empty())
        .orElseThrow(() ->
            new StepException(
                Code.NODE_FILE,
                donor.name() + ": " + client.file() + " no longer exists",
                Next.plan()));
  }

  /// The server that the host will ask first.
  Optional<String> firstServer() {
    return action.dnsClients().stream()
        .flatMap(client -> DnsSettings.servers(client, donors(client)).stream())
        .findFirst();
  }

  void write(Map<String, String> texts) {
    // Of dhclient's file only Kubespray's block is taken away again.
    new Brought(newcomer)
        .remember(
            texts.keySet().stream()
                .filter(path -> !path.equals(DnsClient.DHCLIENT.file()))
                .toList());
    texts.forEach((path, text) -> {
      FileMode mode = text(donor, path).isPresent() ? donor.modeOf(path) : FileMode.root("644");
      newcomer.write(path, text.getBytes(StandardCharsets.UTF_8), FileMode.root(mode.mode()));
    });
  }

  /// The name that the donor resolves and the newcomer does not, by the C library as every program.
  Optional<String> unresolved() {
    return action.lookUp().filter(name -> !resolves(newcomer, name) && resolves(donor, name));
  }

  private static boolean resolves(Host host, String name) {
    return host.run("# look up a name\ntimeout 15 getent hosts " + Shell.quote(name), LIMIT).ok();
  }

  static Optional<String> text(Host host, String path) {
    return host.readText(path);
  }
}

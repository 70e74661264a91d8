package io.kubegraft.plan.host;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.inventory.HostSpec;
import java.util.Optional;

/// Which name a host shall have, and whether it knows it.
public final class OwnName {
  private OwnName() {}

  /// The inventory's name, as Kubespray sets it: for a host that has no name, and for any where the
  /// donor shows that hosts are called so here. A node keeps its name, and so does a host whose
  /// name differs only in its domain, which Kerberos may depend on, or is made of its address, by
  /// which a cloud provider finds the machine.
  ///
  /// @param state in which the host was looked at
  public static Optional<String> wanted(HostSpec host, HostSpec donor, ClusterState state) {
    return wanted(
            host,
            state.facts(host.name()).orElseThrow(),
            state.facts(donor.name()).filter(it -> isCalled(it.hostname(), donor)).isPresent())
        .filter(_ -> state.node(host.nodeName()).isEmpty());
  }

  /// @param usual whether the cluster's hosts have their inventory names
  public static Optional<String> wanted(HostSpec host, HostFacts facts, boolean usual) {
    String own = facts.hostname();
    boolean ofCloud = facts.addresses().stream().anyMatch(ip -> own.contains(ip.replace('.', '-')));
    return Optional.of(host.name())
        .filter(OwnName::isHostname)
        .filter(_ -> host.setup().setsHostname())
        .filter(_ -> isNone(own) || (usual && !ofCloud && !isCalled(own, host)));
  }

  /// The name that a host is to get and hasn't yet. Seen by itself, only a host without one does.
  static Optional<String> next(HostFacts facts, Expectations expectations) {
    return (expectations.donor().isEmpty() && isNone(facts.hostname())
            ? Optional.of(expectations.host()).filter(OwnName::isHostname)
            : expectations.setup().hostname())
        .filter(name -> !name.equals(facts.hostname()));
  }

  static boolean isNone(String hostname) {
    return hostname.matches("localhost(\\..*)?");
  }

  private static boolean isHostname(String name) {
    return UniqueIdentity.isNodeName(name) && !Addresses.isAddress(name) && !isNone(name);
  }

  private static boolean isCalled(String hostname, HostSpec host) {
    return hostname.split("\\.", 2)[0].equalsIgnoreCase(host.name().split("\\.", 2)[0]);
  }

  /// A cloned or renamed machine may not know its own name. sudo looks it up at every call: with a
  /// DNS server that doesn't answer that takes up to 20 s.
  static Optional<FitnessRow> row(HostFacts facts, Expectations expectations) {
    return facts
        .network()
        .nameless()
        .filter(_ -> next(facts, expectations).isEmpty())
        .map(name ->
            FitnessRow.mendable(
                "own name",
                name + " does not resolve on the host itself: every sudo call waits for DNS",
                "a line for it in /etc/hosts",
                new Mend.OwnName(name)));
  }

  /// What a person types to rename a host; without the line the next state is the one above.
  public static String renaming(String name) {
    return "hostnamectl set-hostname " + name + " && echo \"127.0.1.1 " + name + "\" >>/etc/hosts";
  }
}

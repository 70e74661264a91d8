package io.kubegraft.plan.etcd;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.host.Addresses;
import io.kubegraft.plan.role.HostIdentities;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.role.OwnAddress;
import io.kubegraft.plan.step.Identity;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.LeftOutException;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// Where a new member of etcd is reached: at the address that the inventory has for etcd, or, as
/// the live members are, at the node's own or in a network that is etcd's alone.
final class EtcdAddress {
  private final HostSpec host;
  private final HostFacts facts;
  private final HostSpec donor;
  private final ClusterState state;

  EtcdAddress(HostSpec host, HostFacts facts, HostSpec donor, ClusterState state) {
    this.host = host;
    this.facts = facts;
    this.donor = donor;
    this.state = state;
  }

  /// @param its the donor's, in one of its URLs
  String like(String its) {
    return host.etcdAddress()
        .orElseGet(() -> isOfNode(its) ? HostIdentities.address(host) : inItsNetwork(its));
  }

  /// The newcomer as its etcd's configuration names it: where the donor listens in a network that
  /// is etcd's alone, so does the newcomer.
  ///
  /// @param listens the donor's `ETCD_LISTEN_PEER_URLS`
  Identity identity(Optional<String> listens) {
    Identity node = HostIdentities.ofNewcomer(host, facts, state);
    return listens
        .map(urls -> HostPort.hostOfUrl(urls.split(",", 2)[0].strip()))
        .filter(its -> Addresses.isOwn(its) && !isOfNode(its))
        .map(its ->
            host.etcdAddress().filter(Addresses::isAddress).orElseGet(() -> inItsNetwork(its)))
        .map(node::knownFirstBy)
        .orElse(node);
  }

  private boolean isOfNode(String its) {
    return !Addresses.isAddress(its) || ofNode().contains(Addresses.canonical(its));
  }

  private String inItsNetwork(String its) {
    return OwnAddress.near(its, facts)
        .or(() ->
            facts.network().prefixes().size() > 1
                ? Optional.empty()
                : Optional.of(HostIdentities.address(host)))
        .orElseThrow(() -> nowhere(its));
  }

  /// What the donor is known by whether or not it has a member.
  private Set<String> ofNode() {
    Set<String> known = new HashSet<>();
    donor.ip().map(Addresses::canonical).ifPresent(known::add);
    donor.accessIp().map(Addresses::canonical).ifPresent(known::add);
    known.add(Addresses.canonical(donor.connectAddress()));
    state.node(donor.nodeName()).map(Node::addresses).stream()
        .flatMap(Set::stream)
        .map(Addresses::canonical)
        .forEach(known::add);
    return known;
  }

  private LeftOutException nowhere(String its) {
    return new LeftOutException(
        new LeftOut(
            host.name(),
            Code.ADDRESS_UNKNOWN,
            "the etcd members use a separate peer network ("
                + donor.name()
                + " at "
                + its
                + "), and this host has no address there, or several",
            Next.edit(
                host.origin().toString(), "add etcd_access_address=ADDRESS to " + host.name())));
  }
}

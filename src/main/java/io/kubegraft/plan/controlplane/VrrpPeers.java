package io.kubegraft.plan.controlplane;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.ApiFront.Vrrp;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.host.Addresses;
import io.kubegraft.plan.role.Graft;
import io.kubegraft.plan.role.HostIdentities;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.role.OwnAddress;
import io.kubegraft.plan.role.ServerAddresses;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// The addresses from which the control planes' keepalived speak about the API's address. They may
/// be in another network than those of the nodes.
final class VrrpPeers {
  private final ClusterSpec spec;
  private final ClusterState state;

  /// The API's instances, by inventory name; only hosts that have one.
  private final NavigableMap<String, List<Vrrp>> instances = new TreeMap<>();

  VrrpPeers(ClusterSpec spec, ClusterState state, Map<String, FrontShare> fronts) {
    this.spec = spec;
    this.state = state;
    fronts.forEach((host, share) -> instances.put(host, share.instances()));
    instances.values().removeIf(List::isEmpty);
  }

  /// Whether it talks only to those that it lists. With an empty list it talks to all by multicast,
  /// and hosts that do so can't be changed one after the other.
  boolean lists(String host) {
    return instances.getOrDefault(host, List.of()).stream()
        .flatMap(instance -> instance.peers().stream())
        .anyMatch(peers -> !peers.isEmpty() || instances.size() == 1);
  }

  /// Of all but this host, sorted.
  ///
  /// @param model on which the newcomers are modelled
  List<String> besides(String host, String model, List<Graft> newcomers) {
    Map<String, Optional<String>> all = new TreeMap<>();
    instances.keySet().forEach(each -> all.put(each, own(each).or(() -> ofUnread(each, model))));
    newcomers.forEach(graft -> all.put(graft.name(), of(graft, model)));
    all.remove(host);
    return all.values().stream()
        .flatMap(Optional::stream)
        .filter(Addresses::isAddress)
        .distinct()
        .sorted()
        .toList();
  }

  private Optional<String> own(String host) {
    return instances.getOrDefault(host, List.of()).stream().findFirst().flatMap(Vrrp::own);
  }

  private Optional<String> ofUnread(String host, String model) {
    return elsewhere(model)
        .map(other -> state.facts(host).flatMap(facts -> OwnAddress.near(other, facts)))
        .orElseGet(() ->
            spec.host(host)
                .map(it -> ServerAddresses.byNode(spec, state).get(it.nodeName()))
                .map(HostPort::host));
  }

  private Optional<String> of(Graft graft, String model) {
    HostFacts facts = graft.facts();
    return elsewhere(model)
        .map(other -> OwnAddress.near(other, facts))
        .orElseGet(
            () -> Optional.of(HostIdentities.ofNewcomer(graft.host(), facts, state).address()));
  }

  /// The address from which it speaks, if that is not its node's.
  Optional<String> elsewhere(String host) {
    return own(host)
        .filter(own ->
            !Addresses.canonical(own)
                .equals(
                    Addresses.canonical(
                        HostIdentities.ofDonor(spec.host(host).orElseThrow(), state).address())));
  }

  /// Why no list of peers can be changed.
  Optional<Refusal> tooMany() {
    return instances.entrySet().stream()
        .filter(each -> each.getValue().size() > 1 && lists(each.getKey()))
        .findFirst()
        .map(each ->
            new Refusal(
                Code.VIRTUAL_ADDRESS,
                "keepalived on %s moves the API's virtual IP with several unicast instances (%s), and kubegraft supports only one"
                    .formatted(
                        each.getKey(),
                        String.join(", ", each.getValue().stream().map(Vrrp::name).toList())),
                Next.words(
                        "on each control plane, keep only the API's instance, also in its vrrp_sync_group,"
                            + " and move the other addresses to its virtual_ipaddress_excluded, each as ADDRESS dev"
                            + " INTERFACE")
                    .thenPlan()));
  }

  /// By multicast it does not matter which of its addresses in that network is meant.
  private boolean hears(Graft graft, String model) {
    String other = own(model).orElseThrow();
    return graft.facts().network().prefixes().entrySet().stream()
        .anyMatch(own -> Addresses.inOneNetwork(own.getKey(), other, own.getValue()));
  }

  /// Why one of these can't take part.
  Optional<Refusal> withoutAddress(String model, List<Graft> newcomers) {
    return newcomers.stream()
        .filter(graft -> of(graft, model).isEmpty() && (lists(model) || !hears(graft, model)))
        .findFirst()
        .map(graft ->
            new Refusal(
                Code.VIRTUAL_ADDRESS,
                "keepalived on %s sends VRRP from %s, and %s has no address in that network, or several: they could not reach each other"
                    .formatted(model, own(model).orElseThrow(), graft.name()),
                Next.on(graft.name(), "ip -o addr")
                    .as("must show one address in that network")
                    .thenPlan()));
  }
}

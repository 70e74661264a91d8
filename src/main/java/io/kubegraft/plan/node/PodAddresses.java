package io.kubegraft.plan.node;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.Prerequisites;
import io.kubegraft.cluster.node.AddressPool;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.cluster.node.NodeSetup;
import io.kubegraft.cluster.node.PodNetwork.Allocator;
import io.kubegraft.cluster.node.PodNetwork.Calico;
import io.kubegraft.cluster.value.Cidr;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.role.Grafting;
import io.kubegraft.plan.role.NodeToBe;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Whether the cluster has addresses left for the pods of new nodes. Nodes are counted in the order
/// in which they are asked for.
public final class PodAddresses {
  /// Plugins that take the node's `spec.podCIDR`, and have no subnet in their configuration.
  private static final Set<String> BY_POD_CIDR = Set.of("flannel", "antrea");

  private final ClusterState state;
  private final Prerequisites found;
  private final Optional<Supply> podCidrs;
  private final Optional<Supply> cilium;
  private final List<String> withoutPodCidr = new ArrayList<>();
  private int podCidrsTaken;
  private int ciliumTaken;

  /// @param what it comes from, for a sentence
  private record Supply(String what, int free) {}

  /// @param newcomers node names
  public PodAddresses(ClusterState state, Prerequisites found, Set<String> newcomers) {
    this.state = state;
    this.found = found;
    List<Cidr> taken = state.nodes().stream().flatMap(node -> cidrs(node).stream()).toList();
    // Nodes that are waiting for one get the next that is free.
    podCidrsTaken =
        (int)
            state.nodes().stream()
                .filter(node -> node.podCidrs().isEmpty() && !newcomers.contains(node.name()))
                .count();
    podCidrs =
        found.network().allocators().stream()
            .flatMap(allocator -> supplies(allocator, taken))
            .min(Comparator.comparingInt(Supply::free));
    ciliumTaken = state.nodes().size();
    cilium =
        families(found.network().cilium().pools(), List.of())
            .min(Comparator.comparingInt(Supply::free));
  }

  /// A node gets a block of each family, or none at all.
  private static Stream<Supply> supplies(Allocator allocator, List<Cidr> taken) {
    return families(
        allocator.pools(), Stream.concat(taken.stream(), allocator.services().stream()).toList());
  }

  private static Stream<Supply> families(List<AddressPool> pools, List<Cidr> taken) {
    return pools.stream()
        .collect(Collectors.partitioningBy(pool -> pool.range().isIpv6()))
        .values()
        .stream()
        .filter(family -> !family.isEmpty())
        .map(family ->
            new Supply(
                family.stream().map(AddressPool::inWords).collect(Collectors.joining(", ")),
                Math.clamp(
                    family.stream().mapToLong(pool -> pool.free(taken)).sum(),
                    0,
                    Integer.MAX_VALUE)));
  }

  private static List<Cidr> cidrs(Node node) {
    return Cidr.all(String.join(",", node.podCidrs()));
  }

  /// Counts the node, unless it is left out.
  public Optional<LeftOut> take(NodeToBe node) {
    HostSpec host = node.host();
    Optional<Node> begun = state.node(host.nodeName());
    if (begun.isEmpty() && cilium.filter(it -> ciliumTaken >= it.free()).isPresent()) {
      return Optional.of(
          noneLeft(
              host,
              "Cilium's cluster pool has no block left for its pods: " + cilium.get().what(),
              "add a range to cluster-pool-ipv4-cidr or -ipv6-cidr in ConfigMap cilium-config"));
    }
    if (begun.filter(it -> !it.podCidrs().isEmpty()).isEmpty()) {
      boolean full = podCidrs.filter(it -> podCidrsTaken >= it.free()).isPresent();
      if (full && usesPodCidr(node)) {
        return Optional.of(
            noneLeft(
                host,
                "no pod CIDR is left for it, so its pods would get no addresses: " + full(),
                "widen --cluster-cidr of kube-controller-manager on every control plane, and the"
                    + " same range in kubeadm-config, kube-proxy and the pod network"));
      }
      if (full) {
        withoutPodCidr.add(host.name());
      } else if (isByHand(node)) {
        return Optional.of(byHand(node));
      }
      podCidrsTaken++;
    }
    ciliumTaken += begun.isEmpty() ? 1 : 0;
    return Optional.empty();
  }

  private String full() {
    Supply supply = podCidrs.orElseThrow();
    return "kube-controller-manager allocates from %s, and %s"
        .formatted(
            supply.what(),
            supply.free() == 0
                ? "all are taken"
                : "other new nodes get the last " + (supply.free() == 1 ? "one" : supply.free()));
  }

  private static LeftOut noneLeft(HostSpec host, String what, String more) {
    return new LeftOut(
        host.name(),
        Code.NODE_ADDRESSES,
        what,
        Next.kubectl("get nodes -o custom-columns=NAME:.metadata.name,PODS:.spec.podCIDRs")
            .then(
                Next.kubegraft("remove HOST")
                    .as("frees the addresses of a node; in a replacement, of the old one"))
            .then(Next.words("or " + more)));
  }

  private boolean usesPodCidr(NodeToBe node) {
    List<Cidr> donors =
        state.node(node.donor().nodeName()).map(PodAddresses::cidrs).orElse(List.of());
    return found.network().cilium().usesPodCidr()
        || found
            .setup(node.donor().name())
            .flatMap(NodeSetup::cni)
            .filter(config ->
                config.types().stream().anyMatch(BY_POD_CIDR::contains)
                    || config.subnets().stream()
                        .anyMatch(subnet ->
                            subnet.startsWith("usePodCidr")
                                || (config.types().contains("host-local")
                                    && donors.stream().anyMatch(own -> own.contains(subnet)))))
            .isPresent();
  }

  /// A cloud's controller manager may hand them out instead.
  private boolean isByHand(NodeToBe node) {
    NodeModel.Kubelet kubelet = node.model().kubelet();
    return !found.network().allocators().isEmpty()
        && podCidrs.isEmpty()
        && usesPodCidr(node)
        && !(kubelet.unit() + kubelet.env() + kubelet.kubeadmFlags())
            .contains("--cloud-provider=external");
  }

  private static LeftOut byHand(NodeToBe node) {
    return new LeftOut(
        node.host().name(),
        Code.NODE_ADDRESSES,
        "the pod network takes addresses from the node's podCIDR, and kube-controller-manager"
            + " allocates none: it has no --allocate-node-cidrs=true",
        Next.words(
                "give kube-controller-manager --allocate-node-cidrs=true and a --cluster-cidr that"
                    + " holds the podCIDRs of all nodes, on every control plane and in"
                    + " kubeadm-config")
            .thenPlan());
  }

  /// A node whose own address is a pod's or a Service's, too. Where nodes in service lie in the
  /// same range the cluster is made for that, as with some clouds' pod networks.
  public Optional<LeftOut> inRange(NodeToBe node) {
    HostSpec host = node.host();
    return Stream.of(host.ip(), host.ip6(), host.accessIp())
        .flatMap(Optional::stream)
        .flatMap(address -> clash(address, node).stream())
        .findFirst()
        .map(clash ->
            new LeftOut(
                host.name(),
                Code.NODE_ADDRESSES,
                "its address " + clash + ": other nodes would not send its packets to this host",
                Next.words("give " + host.name() + " an address outside of that range")
                    .then(
                        Next.edit(host.origin().toString(), "set ip=ADDRESS for " + host.name()))));
  }

  private Optional<String> clash(String address, NodeToBe node) {
    return clash(address, "Services", state.settings().serviceSubnet())
        .or(() -> clash(address, "pods", state.settings().podSubnet()))
        .or(() ->
            Optional.of(address)
                .filter(_ -> isInPodRange(address) && usesPodCidr(node))
                .flatMap(_ ->
                    state.nodes().stream()
                        .filter(other -> cidrs(other).stream().anyMatch(it -> it.contains(address)))
                        .findFirst())
                .map(other -> address + " is in the pod CIDR of " + other.name()));
  }

  private boolean isInPodRange(String address) {
    return Cidr.all(state.settings().podSubnet().orElse("")).stream()
        .anyMatch(range -> range.contains(address));
  }

  private Optional<String> clash(String address, String whose, Optional<String> ranges) {
    return Cidr.all(ranges.orElse("")).stream()
        .filter(range -> range.contains(address))
        .filter(range ->
            state.nodes().stream()
                .filter(node -> node.ready().isHealthy() && !Grafting.isUnfinished(node))
                .flatMap(node -> node.internalIp().stream())
                .noneMatch(range::contains))
        .findFirst()
        .map(range ->
            "%s is in the range of the cluster's %s, %s".formatted(address, whose, range.text()));
  }

  /// @param nodes those that were counted
  public List<Note> notes(List<NodeToBe> nodes) {
    List<Note> notes = new ArrayList<>();
    if (!withoutPodCidr.isEmpty()) {
      notes.add(
          new Note(
              "%s will have no podCIDR: %s. The donor's CNI configuration does not use one"
                  .formatted(Many.names(withoutPodCidr), full())));
    }
    List<NodeToBe> blank =
        nodes.stream().filter(node -> state.node(node.host().nodeName()).isEmpty()).toList();
    for (NodeToBe node : blank) {
      node.facts().addresses().stream()
          .sorted()
          .flatMap(address -> clash(address, node).stream())
          .limit(1)
          .map(clash ->
              new Note(
                  "%s: its additional address %s; the route to that network can shadow pods or Services"
                      .formatted(node.host().name(), clash)))
          .forEach(notes::add);
    }
    Calico calico = found.network().calico();
    families(calico.pools(), calico.blocks())
        .filter(supply -> supply.free() < blank.size())
        .map(supply ->
            new Note(
                ("Calico's IP pools (%s) have free blocks for %d of %d new nodes: the others must"
                        + " borrow addresses from other nodes, and get none with strictAffinity."
                        + " Add an IPPool")
                    .formatted(supply.what(), supply.free(), blank.size())))
        .forEach(notes::add);
    return notes;
  }
}

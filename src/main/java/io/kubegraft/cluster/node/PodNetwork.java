package io.kubegraft.cluster.node;

import io.kubegraft.cluster.value.Cidr;
import java.util.List;
import java.util.Set;

/// Who hands out addresses and peers to nodes, as the API tells.
///
/// @param allocators one for each kube-controller-manager; any of them may lead
public record PodNetwork(List<Allocator> allocators, Cilium cilium, Calico calico) {
  public static final PodNetwork UNKNOWN = new PodNetwork(List.of(), Cilium.NONE, Calico.NONE);

  public PodNetwork {
    allocators = List.copyOf(allocators);
  }

  /// How a kube-controller-manager fills `spec.podCIDRs` of nodes.
  ///
  /// @param pools one for each family; none without `--allocate-node-cidrs`
  /// @param services it gives no node a block that touches them
  public record Allocator(List<AddressPool> pools, List<Cidr> services) {
    public Allocator {
      pools = List.copyOf(pools);
      services = List.copyOf(services);
    }
  }

  /// @param usesPodCidr whether it has `ipam: kubernetes`
  /// @param pools those of `ipam: cluster-pool`
  public record Cilium(boolean usesPodCidr, List<AddressPool> pools) {
    public static final Cilium NONE = new Cilium(false, List.of());

    public Cilium {
      pools = List.copyOf(pools);
    }
  }

  /// @param pools IPPools that are not disabled
  /// @param blocks those that nodes have claimed
  /// @param peered nodes that a BGPPeer names
  /// @param allPeered whether every node has peers: by the full mesh, or by a BGPPeer for all nodes
  public record Calico(
      List<AddressPool> pools, List<Cidr> blocks, Set<String> peered, boolean allPeered) {
    public static final Calico NONE = new Calico(List.of(), List.of(), Set.of(), true);

    public Calico {
      pools = List.copyOf(pools);
      blocks = List.copyOf(blocks);
      peered = Set.copyOf(peered);
    }
  }
}

package io.kubegraft.cluster;

import java.util.List;
import java.util.Set;

/// What a host does so that clients find the API at one address, whichever control plane serves it.
///
/// @param parts which programs run for it: haproxy, keepalived, kube-vip
/// @param packages names of the packages that they are from
/// @param servers host:port that its haproxy leads to
/// @param addresses that its keepalived or kube-vip may have, and another host's the next moment
/// @param peers of its keepalived, where it talks to each of them and not to all by multicast
/// @param held those of its addresses that it has at this moment
public record ApiFront(
    Set<String> parts,
    Set<String> packages,
    List<String> servers,
    List<String> addresses,
    List<String> peers,
    List<String> held) {
  public static final String HAPROXY = "haproxy";
  public static final String KEEPALIVED = "keepalived";
  public static final String KUBE_VIP = "kube-vip";

  public static final ApiFront NONE =
      new ApiFront(Set.of(), Set.of(), List.of(), List.of(), List.of(), List.of());

  public ApiFront {
    parts = Set.copyOf(parts);
    packages = Set.copyOf(packages);
    servers = List.copyOf(servers);
    addresses = List.copyOf(addresses);
    peers = List.copyOf(peers);
    held = List.copyOf(held);
  }

  /// Whether it can take a virtual address over.
  public boolean movesAddress() {
    return parts.contains(KEEPALIVED) || parts.contains(KUBE_VIP);
  }
}

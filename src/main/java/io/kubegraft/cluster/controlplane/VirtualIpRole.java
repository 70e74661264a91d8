package io.kubegraft.cluster.controlplane;

/// What a control plane has to do with the address of the control plane endpoint.
///
/// @param manager what can put that address on this host
/// @param running whether the manager runs now; a crashed kube-vip may be waiting for its restart
/// @param holds whether the address is on this host now
/// @param shared whether the manager serves other addresses too
/// @param preempts whether it takes the address back at boot, without waiting for its API server
public record VirtualIpRole(
    Manager manager, boolean running, boolean holds, boolean shared, boolean preempts) {
  public enum Manager {
    NONE,
    KUBE_VIP,
    /// With BGP or a routing table, where every control plane may have the address.
    ROUTED_KUBE_VIP,
    KEEPALIVED,
    KEEPALIVED_POD
  }

  /// Whether kubegraft can make this host give up the address for one step. The kubelet would
  /// restart a keepalived pod at once, and stopping a shared keepalived would move other addresses.
  public boolean canYield() {
    return manager == Manager.KUBE_VIP || (manager == Manager.KEEPALIVED && !shared);
  }

  public boolean isCandidate() {
    return manager != Manager.NONE;
  }
}

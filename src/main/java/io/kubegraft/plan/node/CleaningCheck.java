package io.kubegraft.plan.node;

import io.kubegraft.cluster.host.HostFacts.Leftovers;
import java.util.Optional;

/// Whether what is on a host may be removed from it. Asked for the plan, and again right before it
/// is done: a host may have become something else meanwhile.
public final class CleaningCheck {
  private CleaningCheck() {}

  /// @param pods whether pods are there
  /// @param caFingerprint of the cluster that the host is to leave
  /// @param etcdLeaves whether the data of its member of etcd are deleted before
  /// @return why not
  public static Optional<String> objection(
      Leftovers found, boolean pods, String caFingerprint, boolean etcdLeaves) {
    if (found.etcdData() && !etcdLeaves) {
      return Optional.of("there is etcd member data in /var/lib/etcd");
    }
    if (found.ca().isEmpty() && pods) {
      return Optional.of("pods are running there, and no file shows which cluster they belong to");
    }
    return found
        .ca()
        .filter(ca -> !ca.equals(caFingerprint))
        .map(ca ->
            "it belongs to another cluster (CA "
                + ca.substring(0, Math.min(16, ca.length()))
                + "…)");
  }
}

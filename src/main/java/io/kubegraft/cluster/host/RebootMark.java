package io.kubegraft.cluster.host;

import io.kubegraft.cluster.certificates.HostCertificate;

/// What the cluster remembers of a host that `reboot` has reached.
///
/// @param round the same for the same command
/// @param bootId of the boot that was to end
/// @param at seconds since 1970, by the host's clock
/// @param back whether it works again
public record RebootMark(String round, String bootId, long at, boolean back) {
  /// After a week the same command is meant as a new one.
  public boolean isStale(long now) {
    return now - at > 7 * HostCertificate.DAY;
  }
}

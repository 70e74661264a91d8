package io.kubegraft.cluster.etcd;

import java.util.List;
import java.util.Optional;

/// The data of an etcd member, as its host shows them.
///
/// @param foreign why kubegraft can't work on them: `is started by a script`
/// @param unmounted the place in /etc/fstab that has them, and is not mounted
/// @param freeBytes on the disk of its data
/// @param listed the peer URLs of each member on its own list; empty if it does not answer
/// @param damage why it can't start; empty also for one that is only stopped
/// @param rebuilt the ID that it had when `replace HOST HOST` began, until that has ended
public record MemberData(
    String name,
    String peerUrl,
    String clientUrl,
    String version,
    boolean inPod,
    Optional<String> foreign,
    Optional<String> unmounted,
    boolean hasEtcdutl,
    long freeBytes,
    List<String> listed,
    Optional<String> damage,
    Optional<String> rebuilt,
    Optional<RestoreMark> restore) {
  /// What must be free for a copy of that size, as room.sh counts it.
  public static long roomFor(long bytes) {
    return bytes + bytes / 5 + (128 << 20);
  }

  /// A restore that has not ended.
  ///
  /// @param backup the ID in its manifest
  /// @param token another for each restore, and the same on all of its members
  /// @param peers `name=peerUrl` of all
  /// @param revision that etcd has at least afterwards
  /// @param undo the backup of the time before it; empty for none
  public record RestoreMark(
      String backup, String token, List<String> peers, long revision, String undo, Stage stage) {}

  public enum Stage {
    STAGED,
    SWAPPING,
    SWAPPED
  }
}

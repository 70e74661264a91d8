package io.kubegraft.cluster.etcd;

/// How full the database of one etcd member is.
///
/// @param bytes of its file, which is what the quota limits
/// @param used of these; the rest comes back only by defragmentation
/// @param quota 0 if it has none
public record StoreSize(long bytes, long used, long quota) {
  /// Below this a defragmentation gains too little to be advised.
  private static final long SMALL = 100_000_000;

  public boolean nearsQuota() {
    return quota > 0 && bytes >= quota / 10 * 8;
  }

  public boolean isMostlyEmpty() {
    return bytes >= SMALL && used < bytes / 2;
  }
}

package io.kubegraft.cluster.value;

/// A folder that grows, and where its file system is mounted.
///
/// @param mount empty where df doesn't tell
public record DataFolder(String path, String mount) {
  public static final String PODS = "/var/lib/kubelet";
  public static final String IMAGES = "/var/lib/containerd";
  public static final String ETCD = "/var/lib/etcd";

  /// `PATH MOUNT`, as the probes print it; a host that says nothing has the usual folder.
  public static DataFolder of(String line, String usual) {
    String[] words = line.strip().split(" ", 2);
    return words[0].isEmpty()
        ? new DataFolder(usual, "")
        : new DataFolder(words[0], words.length > 1 ? words[1].strip() : "");
  }

  /// Whether somebody gave it a disk of its own by another path than the usual one: then a host
  /// without such a disk fills the one of its system.
  public boolean isOnDataDisk(String usual) {
    return !path.equals(usual) && !mount.isEmpty() && !mount.equals("/");
  }
}

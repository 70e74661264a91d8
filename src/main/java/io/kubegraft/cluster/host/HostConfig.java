package io.kubegraft.cluster.host;

import java.util.HashMap;
import java.util.Map;

/// The configuration files of a host. They may hold secrets.
///
/// @param files by path; without those that don't exist
/// @param kubelet the path of the kubelet's configuration
/// @param containerd the path of containerd's
/// @param unconfirmed whether a change is waiting for its confirmation or its rollback
public record HostConfig(
    Map<String, String> files, String kubelet, String containerd, boolean unconfirmed) {
  public static final HostConfig EMPTY = new HostConfig(Map.of(), "", "", false);

  public HostConfig with(Map<String, String> more) {
    Map<String, String> all = new HashMap<>(files);
    all.putAll(more);
    return new HostConfig(all, kubelet, containerd, unconfirmed);
  }

  @Override
  public String toString() {
    return files.keySet().toString();
  }
}

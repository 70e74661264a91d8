package io.kubegraft.cluster.backup;

import io.kubegraft.cluster.value.Reported;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// `manifest.json` of a backup; docs/guides/backups.md says what each field means.
///
/// @param keys see `ControlPlaneKeys`
public record BackupManifest(
    int format,
    String id,
    String cluster,
    String taken,
    String kubernetes,
    String etcd,
    long revision,
    List<String> hosts,
    Map<String, List<String>> keys) {
  public static final int FORMAT = 1;

  public BackupManifest {
    id = Reported.word(id);
    cluster = Reported.line(cluster);
    taken = Reported.word(taken);
    kubernetes = Reported.word(kubernetes);
    etcd = Reported.word(etcd);
    hosts = hosts.stream().map(Reported::line).toList();
    keys = new TreeMap<>(keys);
  }
}

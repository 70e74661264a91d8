package io.kubegraft.cluster.etcd;

import java.util.List;
import java.util.Optional;

/// What is left of etcd on one host, as the host itself shows it: that needs no quorum, no API, and
/// not even an etcd that runs.
///
/// @param otherwise how etcd runs there, if it is no service of the host: in words, such as `as a
///   static pod of kubeadm`
/// @param apiServerAsks `--etcd-servers` of the API server there; empty where there is none
/// @param member whom /etc/etcd.env names; empty where the host was never a member
/// @param data empty where there is no member's data
/// @param aside the newest data that an earlier recovery has kept there, if there are any
/// @param snapshots newest first
public record EtcdRemains(
    Optional<String> otherwise,
    List<String> apiServerAsks,
    Optional<Member> member,
    Optional<Data> data,
    Optional<Aside> aside,
    List<Snapshot> snapshots) {
  public EtcdRemains {
    apiServerAsks = List.copyOf(apiServerAsks);
    snapshots = List.copyOf(snapshots);
  }

  /// Whether kubeadm runs etcd beside the API server, which asks this one alone.
  public boolean isStacked() {
    return !apiServerAsks.isEmpty()
        && apiServerAsks.stream()
            .allMatch(url ->
                url.contains("//127.") || url.contains("//[::1]") || url.contains("//localhost"));
  }

  /// @param peers `name=peerUrl` of all, as they were last written down
  /// @param folder of its data
  /// @param separateLog folder of its write-ahead log, where that is another
  /// @param runs whether systemd has it running, or starting
  /// @param signs whether the key of etcd's CA is there
  /// @param opensSnapshots whether a tool is there that checks and restores snapshots
  public record Member(
      String name,
      String peerUrl,
      String clientUrl,
      List<String> peers,
      String folder,
      Optional<String> separateLog,
      boolean runs,
      boolean signs,
      boolean opensSnapshots) {
    public Member {
      peers = List.copyOf(peers);
    }
  }

  /// @param bytes on disk
  /// @param room free beside the folder, in bytes
  /// @param revision of the newest write that is in it; empty if nothing there can tell
  /// @param index of the last entry of the log that it knows to be agreed on; 0 if unknown
  /// @param leads whether the member sees a leader: then there is a quorum, wherever it is
  /// @param learner whether it says that it has no vote
  /// @param blank whether it says that it has no key: then it is no old cluster's
  /// @param corruption why etcd can't start with this data
  public record Data(
      long bytes,
      long room,
      Optional<Long> revision,
      long index,
      boolean answers,
      boolean leads,
      boolean learner,
      boolean blank,
      Optional<String> corruption) {}

  /// @param folder that has the folder `member`
  /// @param written when it was last written to: `2026-12-17 18:00:05 UTC`, by the host's clock
  public record Aside(String folder, String written) {}

  /// @param taken `2026-12-17 18:00:05 UTC`, by the host's clock
  /// @param checked whether it was opened
  /// @param revision empty if it was not opened, or is damaged
  public record Snapshot(
      String path, String taken, long bytes, boolean checked, Optional<Long> revision) {}
}

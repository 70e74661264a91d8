package io.kubegraft.plan.host;

import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.value.DataFolder;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Free space where the donor's settings will put what grows.
final class Disks {
  private static final long MIB = 1024;
  private static final long GIB = 1024 * MIB;

  private Disks() {}

  /// Pods: the 2 x 500 MiB of ephemeral storage that Kubespray reserves, and as much again. Images:
  /// a node's own take some 2 GB, unpacked and packed, and what runs there brings its own. Then the
  /// programs. etcd: its default quota (2 GiB), and as much again for a snapshot that is being
  /// received.
  static List<FitnessRow> rows(HostFacts facts, Expectations expectations) {
    Storage storage = expectations.donor().map(Expectations.Donor::storage).orElse(Storage.USUAL);
    List<FitnessRow> rows = new ArrayList<>();
    if (expectations.node()) {
      rows.add(row(facts, expectations, storage.pods(), DataFolder.PODS, 2 * GIB));
      rows.add(row(facts, expectations, storage.images(), DataFolder.IMAGES, 5 * GIB));
      boolean opt = expectations.donor().filter(it -> it.binDir().startsWith("/opt")).isPresent();
      rows.add(free(facts, expectations, opt ? "/opt/bin" : "/usr/local/bin", GIB));
    }
    if (expectations.etcd()) {
      rows.add(row(facts, expectations, storage.etcd(), DataFolder.ETCD, 4 * GIB));
    }
    return rows;
  }

  private static FitnessRow row(
      HostFacts facts, Expectations expectations, DataFolder folder, String usual, long least) {
    return noDisk(facts, expectations, folder, usual)
        .orElseGet(() -> free(facts, expectations, folder.path(), least));
  }

  /// The donor has a data disk there, and the host hasn't: what grows would fill the disk of its
  /// system. Somebody who wants that creates the folder there.
  private static Optional<FitnessRow> noDisk(
      HostFacts facts, Expectations expectations, DataFolder folder, String usual) {
    String path = folder.path();
    String mount = facts.mounts().getOrDefault(path, folder.mount());
    if (!folder.isOnDataDisk(usual)
        || (mount + "/").startsWith(folder.mount() + "/")
        || facts.kept().files().getOrDefault(path, false)) {
      return Optional.empty();
    }
    String donor = expectations.donor().map(Expectations.Donor::name).orElse("the donor");
    return Optional.of(
        FitnessRow.unfit(
            "disk " + path,
            "no disk is mounted at " + folder.mount(),
            "a disk at " + folder.mount() + ", as on " + donor,
            Code.HOST_DISK,
            Next.on(expectations.host(), "lsblk -f")
                .as("mount the data disk at " + folder.mount() + ", in /etc/fstab too")
                .then(
                    Next.on(expectations.host(), "mkdir -p " + path)
                        .as("alternatively, to keep it on the root disk"))));
  }

  private static FitnessRow free(
      HostFacts facts, Expectations expectations, String path, long least) {
    String check = "disk " + path;
    String words = least / GIB + " GiB free";
    Long free = facts.freeKib().get(path);
    if (free == null) {
      return FitnessRow.unknown(check, words, Next.on(expectations.host(), "df -h " + path));
    }
    return FitnessRow.of(
        check,
        free >= least,
        free / MIB + " MiB free",
        words,
        Code.HOST_DISK,
        Next.on(
                expectations.host(),
                "du -xh --max-depth=2 " + top(facts, path) + " | sort -h | tail")
            .as("free some space: this shows the largest directories"));
  }

  /// Where its file system begins; du stays in it.
  private static String top(HostFacts facts, String path) {
    return facts.mounts().getOrDefault(path, path.startsWith("/var/") ? "/var" : "/");
  }
}

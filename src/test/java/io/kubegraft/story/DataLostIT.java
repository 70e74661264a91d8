package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The only member of etcd has lost its data, and a snapshot is there.
@Story(minutes = 1, covers = "plan/recovery/|SnapshotRestore|EtcdSnapshot|/remains.sh")
class DataLostIT {
  @TempDir Path state;
  @TempDir Path folder;

  @Test
  void theSnapshotIsRestoredAndTheClusterIsAsItWasThen(Lab lab) {
    lab.anew();
    Kubegraft kubegraft = new Kubegraft(lab, state);
    String inventory = LabInventories.write(folder).toString();
    lab.kubectl("create", "configmap", "before", "--from-literal=data=here");
    // Where Kubespray puts its own before it changes etcd.
    lab.must(
        "k8s-node1",
        "set -a; . /etc/etcd.env; set +a; mkdir -p /var/backups/etcd-2026-01-01_00:00:00;"
            + " ETCDCTL_API=3 etcdctl snapshot save"
            + " /var/backups/etcd-2026-01-01_00:00:00/snapshot.db");
    lab.kubectl("create", "configmap", "after", "--from-literal=data=here");
    assertThat(kubegraft.run("recover", "--confirm", "k8s-node1", "-i", inventory).exit())
        .as("while etcd has quorum")
        .isEqualTo(4);

    lab.must("k8s-node1", "systemctl stop etcd; rm -r /var/lib/etcd/member");
    LocalProgram.Ended recovered =
        kubegraft.run("recover", "--confirm", "k8s-node1", "-i", inventory);

    assertThat(recovered.exit()).as("%s", recovered).isEqualTo(0);
    Lab.until(
        "the cluster is healthy",
        Duration.ofMinutes(2),
        () -> kubegraft.run("status", "-i", inventory).exit() == 0);
    assertThat(lab.kubectl("get", "configmaps", "-o", "name"))
        .contains("configmap/before")
        .doesNotContain("configmap/after");
    assertThat(kubegraft.run("plan", "--detailed-exitcode", "-i", inventory).exit()).isEqualTo(0);
  }
}

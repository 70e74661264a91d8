package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The only member of etcd has corrupt data, and a snapshot is there.
@Story(
    minutes = 5,
    covers =
        "plan/recovery/|SnapshotRestore|EtcdSnapshot|/remains.sh|/etcd-corruption.sh"
            + "|RemainsProbe|CorruptionProbe|/snapshot-tool.sh|operation/recover/")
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

    lab.must(
        "k8s-node1",
        "systemctl kill --signal=STOP etcd;"
            + " dd if=/dev/zero of=/var/lib/etcd/member/snap/db bs=4096 count=8 conv=notrunc;"
            + " systemctl kill --signal=KILL etcd");
    Lab.until(
        "status names the cause and the fix",
        Duration.ofMinutes(2),
        () -> kubegraft.run("status", "-i", inventory).toString().contains("its data is corrupt"));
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
    lab.must("k8s-node1", "find /var/lib/etcd* -path '*before-recovery*' -name '*.wal' | grep .");
    assertThat(kubegraft.run("plan", "--detailed-exitcode", "-i", inventory).exit()).isEqualTo(0);
  }

  @Test
  void anIntactDatabaseIsSalvagedWhenOnlyTheLogIsCorrupt(Lab lab) {
    lab.anew();
    Kubegraft kubegraft = new Kubegraft(lab, state);
    String inventory = LabInventories.write(folder).toString();
    lab.kubectl("create", "configmap", "latest", "--from-literal=data=salvage-me");
    lab.must(
        "k8s-node1",
        "systemctl stop etcd; LC_ALL=C sed -i s/salvage-me/salvage-it/ /var/lib/etcd/member/wal/*.wal;"
            + " systemctl start etcd || true");

    LocalProgram.Ended refused =
        kubegraft.run("recover", "--confirm", "k8s-node1", "-i", inventory);
    assertThat(refused.exit()).as("%s", refused).isEqualTo(4);
    lab.follow(refused, "etcd-salvaged.db");
    kubegraft.run("recover", "--confirm", "k8s-node1", "-i", inventory).mustBeOk();

    assertThat(lab.kubectl("get", "configmap", "latest", "-o", "yaml")).contains("salvage-me");
  }
}

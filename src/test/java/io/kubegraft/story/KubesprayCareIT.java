package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// The story of care with etcd as a service.
@Story(
    minutes = 22,
    covers =
        "[bB]ackup|Restore|Defrag|Rebuild|plan/store/|StoreComparison|LastCompaction"
            + "|observe/etcd/|operation/defrag/|StoreSurvey|Rollback|DetachedScript|detached.sh")
class KubesprayCareIT extends CareStory {
  @Override
  void begin(Lab lab, Kubegraft kubegraft) {
    GrownSnapshot.bootWithSpareHost(lab, kubegraft);
  }

  @Test
  @Order(2)
  void gpgTarAndEtcdutlRestoreABackupAsTheManualSays(Lab lab) {
    lab.programs("etcd-3.6", there.resolve("bin"));
    String manual =
        found(LocalProgram.read(Path.of("docs/guides/backups.md")), "(?s)(?<=```sh\\n).*?(?=```)");
    String script =
        """
        cd "$0"; PATH=$PWD/bin:$PATH; mkdir -m 700 gnupg
        gpg() { command gpg --homedir gnupg --no-autostart --batch --pinentry-mode loopback --passphrase secret "$@"; }
        %s
        etcd --data-dir restored >log 2>&1 &
        trap "kill $!" EXIT
        etcdctl --dial-timeout 30s --command-timeout 30s get --keys-only --prefix /registry/minions/
        sha256sum <opened/hosts/k8s-node2/etc/kubernetes/pki/ca.key
        """
            .formatted(manual);
    assertThat(
            lab.in(
                    Map.of("BACKUP", backUp(lab)),
                    List.of("bash", "-eo", "pipefail", "-c", script, there.toString()))
                .await()
                .mustBeOk())
        .contains(
            "/registry/minions/k8s-node6",
            lab.must("k8s-node1", "sha256sum </etc/kubernetes/pki/ca.key"));
  }

  @Test
  @Order(5)
  void aMemberWithDifferentDataIsAVoterAgain(Lab lab) {
    // In place, while it runs: at a start etcd would notice.
    lab.must(
        "k8s-node3",
        "f=/var/lib/etcd/member/snap/db; for at in $(grep -abo RIGHT-VALUE $f | cut -d : -f 1); do printf WRONG | dd of=$f bs=1 seek=$at conv=notrunc; done");
    assertFoundInALargeStore(lab);
    rebuild(lab, "k8s-node3", "", "its data differs", false);
  }

  /// Leaves the store small.
  private static void assertFoundInALargeStore(Lab lab) {
    compactAfter(lab, "ctl put /bricks/0 x");
    compactAfter(
        lab,
        "for i in $(seq 70); do head -c 1000000 /dev/zero | ctl --command-timeout 30s put /bricks/$i; done");
    List<String> hashedOnDemand = metric(lab, "etcd_mvcc_hash_rev_duration_seconds_count");

    assertThat(run(lab, "backup", "--into", here.toString()).oneLine())
        .contains("no quorum agrees with", "kubegraft status --deep");
    assertThat(run(lab, "status", "--deep").oneLine())
        .contains("its data differs", "kubegraft replace k8s-node3 k8s-node3");

    assertThat(metric(lab, "etcd_mvcc_hash_rev_duration_seconds_count")).isEqualTo(hashedOnDemand);
    compactAfter(lab, "ctl del --prefix /bricks/");
  }

  private static void compactAfter(Lab lab, String writes) {
    lab.must(
        "k8s-node1",
        ETCD
            + writes
            + "; ctl --command-timeout 60s compact --physical $(ctl put /compacted x -w fields | sed -n 's/^\"Revision\" : //p')");
    Lab.until(
        "every member has compacted",
        Duration.ofMinutes(1),
        () ->
            metric(lab, "etcd_debugging_mvcc_index_compaction_pause_duration_milliseconds_count")
                .equals(
                    metric(
                        lab,
                        "etcd_debugging_mvcc_db_compaction_total_duration_milliseconds_count")));
  }

  /// Its value on each member.
  private static List<String> metric(Lab lab, String name) {
    String script =
        ". /etc/etcd.env; curl -fsS --cacert $ETCDCTL_CACERT --cert $ETCDCTL_CERT --key $ETCDCTL_KEY $ETCDCTL_ENDPOINTS/metrics | grep -oP '^%s \\K.*'"
            .formatted(name);
    return Lab.HOSTS.subList(0, 3).stream().map(host -> lab.must(host, script)).toList();
  }
}

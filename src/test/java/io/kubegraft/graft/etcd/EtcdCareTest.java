package io.kubegraft.graft.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.backup.BackupFolder;
import io.kubegraft.backup.BackupKey;
import io.kubegraft.backup.BackupReader;
import io.kubegraft.cluster.backup.BackupContents;
import io.kubegraft.cluster.etcd.MemberData;
import io.kubegraft.cluster.etcd.SnapshotSource;
import io.kubegraft.cluster.etcd.StoreHashes;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.etcd.EtcdStore;
import io.kubegraft.observe.etcd.StoreComparison;
import io.kubegraft.observe.host.LocalHost;
import io.kubegraft.observe.host.MemberDataProbe;
import io.kubegraft.observe.host.SnapshotSourceProbe;
import io.kubegraft.observe.host.TiesProbe;
import io.kubegraft.plan.step.BackupAction;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.RemovalAction;
import io.kubegraft.plan.step.StoreAction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Backups, restores and the store's figures, with a real etcd.
@Timeout(240)
@Tag("integration")
class EtcdCareTest {
  private static final BackupKey KEY = BackupKey.ofPassword("secret");
  private static final Work.Progress SILENT = (_, _, _) -> {};

  @TempDir private Path folder;
  @TempDir private Path backups;
  private RealEtcdHosts hosts;
  private IsolatedHost host;

  @BeforeEach
  void oneMemberWithData() throws Exception {
    assumeTrue(
        LocalHost.has("etcd") && LocalHost.has("openssl") && IsolatedHost.canBe(),
        "no etcd, openssl or mount namespaces on this machine");
    hosts = RealEtcdHosts.founded(folder);
    host = hosts.host(1);
    sh(
        "mkdir -p /etc/kubernetes/manifests /etc/kubernetes/tmp; touch /etc/kubernetes/tmp/old; echo 'image: k8s/kube-apiserver:v1.35.4' >/etc/kubernetes/manifests/kube-apiserver.yaml");
    hosts.etcdctl(1, "put /registry/namespaces/shop open");
  }

  @AfterEach
  void nothingIsLeftRunning() {
    if (hosts != null) {
      hosts.close();
    }
  }

  @Test
  void aLargeMemberIsNeverMadeToHashItsData() throws IOException {
    backUp("20260101T000000Z");
    String hashes = hashCount();
    assertThat(hashes).as("a small one is").doesNotEndWith(" 0");
    makeStoreLarge();

    assertThat(backUp("20260102T000000Z")).exists();
    StoreComparison comparison = new StoreComparison(hosts.api());
    assertThat(comparison.hashes(hosts.state(), new EtcdStore(hosts.api()).sizes(hosts.state())))
        .isEqualTo(StoreHashes.UNKNOWN);
    assertThat(comparison.hashes(hosts.state(), Map.of()))
        .as("when its size could not be read")
        .isEqualTo(StoreHashes.UNKNOWN);
    assertThat(hashCount()).isEqualTo(hashes);
  }

  @Test
  void aLargeSnapshotThatLacksAKeyIsRejected() throws IOException {
    hosts.etcdctl(1, "put /registry/namespaces/shoq open");
    makeStoreLarge();
    corruptSnapshots("s/shoq/shop/g");

    assertThatThrownBy(() -> backUp("20260101T000000Z"))
        .hasMessageContainingAll("the restored snapshot has 51 keys", "has 52");
    assertThat(backups).isEmptyDirectory();
  }

  @Test
  void aFileThatIsRenamedDuringABackupIsSavedUnderItsNewName() throws IOException {
    sh("echo rules >/etc/kubernetes/.policy.new");
    beforeTar("[ ! -e .policy.new ] || mv .policy.new policy");

    assertThat(BackupReader.inspect(backUp("20260101T000000Z"), KEY).hostFiles())
        .filteredOn(name -> name.contains("policy"))
        .containsExactly("hosts/k8s-node1/etc/kubernetes/policy");
  }

  @Test
  void aFileThatIsNeverReadFailsTheBackup() throws IOException {
    sh("echo rules >/etc/kubernetes/policy");
    beforeTar("mv policy* policy.$$");

    assertThatThrownBy(() -> backUp("20260101T000000Z"))
        .hasMessageContainingAll("read keys and settings", "etc/kubernetes/policy");
    assertThat(backups).isEmptyDirectory();
  }

  /// Runs the command in /etc/kubernetes whenever files have been listed but not yet archived.
  private void beforeTar(String command) throws IOException {
    RealEtcdHosts.program(
        host,
        "tar",
        """
        #!/bin/sh
        (cd /etc/kubernetes || exit; %s)
        exec /usr/bin/tar "$@"
        """
            .formatted(command));
  }

  private void makeStoreLarge() {
    host.must(
        "set -ea; . /etc/etcd.env; for i in $(seq 50); do head -c 1400000 /dev/zero | ETCDCTL_API=3 etcdctl put /registry/bricks/$i; done",
        Duration.ofMinutes(2));
  }

  /// Edits every later snapshot with `sed`, and gives it a valid checksum.
  private void corruptSnapshots(String edit) throws IOException {
    sh("rm /usr/local/bin/etcdctl");
    RealEtcdHosts.program(
        host,
        "etcdctl",
        """
        #!/bin/sh
        /usr/bin/etcdctl "$@" || exit
        [ "$1 $2" = 'snapshot save' ] || exit 0
        head -c -32 "$3" | sed %s >"$3.x"
        openssl dgst -sha256 -binary "$3.x" | cat "$3.x" - >"$3"
        """
            .formatted(edit));
  }

  private String hashCount() {
    return sh("""
    . /etc/etcd.env
    curl -fsS --noproxy '*' --cacert $ETCDCTL_CACERT --cert $ETCDCTL_CERT --key $ETCDCTL_KEY %s/metrics |
      grep ^etcd_mvcc_hash_rev_duration_seconds_count
    """
            .formatted(hosts.clientUrl(1)))
        .strip();
  }

  private String sh(String script) {
    return host.must(script, RealEtcdHosts.LIMIT);
  }

  private Path backUp(String stamp) {
    RealEtcdHosts.carryOut(
        new BackupTaking(
            new FewHosts(List.of(host)),
            host,
            new BackupAction.Take(
                "c",
                hosts.clientUrl(1),
                List.of(host.name()),
                backups.toString(),
                "b",
                Optional.of(stamp),
                Optional.of(1)),
            KEY));
    return new BackupFolder(backups, "b").file(stamp);
  }

  @Test
  void aBackupIsRestoredAndStepsMayBeDoneTwice() throws Exception {
    // More than a page of keys.
    hosts.etcdctl(
        1,
        "version; for t in 1 2 3 4 5 6; do { echo; seq -f \"put /registry/pods/a/$t-%g x\" 100; echo; echo; } | etcdctl txn; done");
    hosts.etcdctl(1, "put /registry/minions/gone old");
    Path file = backUp("20260101T000000Z");
    BackupContents backup = BackupReader.inspect(file, KEY);
    assertThat(backup.stored().counts())
        .isEqualTo(Map.of("namespaces", 1L, "nodes", 1L, "pods", 600L));
    assertThat(MemberDataProbe.keys(host)).contains(backup.stored());
    assertThat(backup.hostFiles())
        .contains("hosts/k8s-node1/etc/ssl/etcd/ssl/ca-key.pem", "hosts/k8s-node1/etc/etcd.env")
        .noneMatch(name -> name.contains("/tmp/"));
    hosts.etcdctl(1, "del /registry/minions/gone");
    hosts.etcdctl(
        1, "del /registry/namespaces/shop; printf 'a\\0b\\n' | etcdctl put /registry/minions/new");

    MemberRestore restore = new MemberRestore(host);
    var mark =
        new MemberData.RestoreMark(
            backup.manifest().id(),
            "t1",
            List.of("etcd1=" + hosts.peerUrl(1)),
            8,
            "an undo",
            MemberData.Stage.STAGED);
    restore.send(
        new BackupAction.Send(file.toString(), mark.backup(), backup.snapshotBytes()), KEY, SILENT);
    restore.stage(
        new BackupAction.Stage(mark, 0, List.of("/registry/minions/new", "/registry/minions/gone")),
        SILENT);
    assertThat(MemberDataProbe.read(host).orElseThrow().restore()).contains(mark);
    assertThatThrownBy(() -> restore.swap(new BackupAction.Swap("t2")))
        .hasMessageContaining("another restore");
    for (int twice = 0; twice < 2; twice++) {
      restore.swap(new BackupAction.Swap("t1"));
      restore.start();
      restore.settle(new BackupAction.Settle(1, 8, List.of()), SILENT);
    }
    restore.end();

    assertThat(hosts.etcdctl(1, "get /registry/m /registry/o --print-value-only"))
        .isEqualTo("a\0b\n\nopen\n");
    assertThat(sh("ls -d /var/lib/etcd.before-restore-*/member/wal; ls -A /var/backups/kubegraft"))
        .hasLineCount(1);
    assertThat(MemberDataProbe.read(host).orElseThrow().restore()).isEmpty();
  }

  /// With etcd before 3.5.10, this tests `mark_compacted`. Every byte of the new revision differs.
  @Test
  void aRestoredMemberResumesAtTheBumpedRevisionAndRejectsOlderOnes() throws Exception {
    long bump = 0x01_82_03_F4_05_06_07_08L;
    hosts.etcdctl(1, "put /registry/namespaces/shop closed");
    hosts.etcdctl(1, "compact --physical 2");
    Path file = backUp("20260101T000000Z");
    BackupContents backup = BackupReader.inspect(file, KEY);
    long revision = backup.manifest().revision();
    var mark =
        new MemberData.RestoreMark(
            backup.manifest().id(),
            "t1",
            List.of("etcd1=" + hosts.peerUrl(1)),
            revision,
            "",
            MemberData.Stage.STAGED);
    MemberRestore restore = new MemberRestore(host);

    restore.send(
        new BackupAction.Send(file.toString(), mark.backup(), backup.snapshotBytes()), KEY, SILENT);
    restore.stage(new BackupAction.Stage(mark, bump, List.of()), SILENT);
    restore.swap(new BackupAction.Swap("t1"));
    restore.start();
    restore.settle(new BackupAction.Settle(1, revision, List.of()), SILENT);

    assertThat(new OwnEtcd(host).standing().revision()).isEqualTo(revision + bump);
    assertThat(hosts.etcdctl(1, "get /registry/namespaces/shop --print-value-only"))
        .isEqualTo("closed\n");
    assertThatThrownBy(() -> hosts.etcdctl(1, "get /registry/namespaces/shop --rev " + revision))
        .hasMessageContaining("required revision has been compacted");
  }

  @Test
  void aSnapshotWithOtherDataThanTheLiveStoreDoesNotCountAndDeletesNothing() throws Exception {
    Path good = backUp("20260101T000000Z");
    // It is whole, and of the same revision, but one value differs.
    corruptSnapshots("s/open/shut/g");
    assertThatThrownBy(() -> backUp("20260102T000000Z"))
        .hasMessageContaining("and the live member at");
    try (Stream<Path> files = Files.list(backups)) {
      assertThat(files).containsExactly(good);
    }
    assertThat(sh("ls -A /var/backups/kubegraft")).isEmpty();
  }

  @Test
  void aFullStoreTellsWhatFillsItAndTakesWritesOnlyWhenThereIsRoom() throws Exception {
    sh(
        "echo ETCD_QUOTA_BACKEND_BYTES=8000000 >>/etc/etcd.env; systemctl stop etcd.service; systemctl start etcd.service");
    hosts.etcdctl(
        1,
        "--command-timeout 20s get x; for i in $(seq 40); do head -c 500000 /dev/zero | etcdctl put /registry/secrets/a/$i || break; done");
    EtcdStore store = new EtcdStore(hosts.api());
    assertThat(hosts.state().isFull()).isTrue();
    assertThat(store.sizes(hosts.state()).values())
        .singleElement()
        .matches(size -> size.quota() == 8_000_000 && size.nearsQuota());
    assertThat(store.kinds(hosts.state()))
        .first()
        .matches(
            kind -> kind.name().equals("secrets") && kind.bytes() / kind.objects() / 1000 == 500);
    OwnStore own = new OwnStore(host);
    StoreAction.Disarm disarm = new StoreAction.Disarm(7_000_000);
    assertThatThrownBy(() -> own.disarm(disarm)).hasMessageContaining("fill etcd's quota");

    hosts.etcdctl(1, "del --prefix /registry/secrets/");
    own.compact();
    own.compact();
    assertThat(backUp("20260101T000000Z"))
        .as("also of a store that is full, and compacted")
        .exists();
    own.defragment(false);
    own.disarm(disarm);

    hosts.etcdctl(1, "put /registry/secrets/a/new x");
  }

  @Test
  void aResetReadsTheClusterIdAndItsSnapshotOutlivesTheMember() throws IOException {
    String uid = "15642168-7c1e-4b0a-9d55-0123456789ab";
    hosts.etcdctl(
        1,
        "version; printf 'k8s\\0\\n\\377kube-system*$%s2' | etcdctl put /registry/namespaces/kube-system"
            .formatted(uid));
    sh("echo 'ETCD_X={\"maxsize\": 100, \"maxage\": 0}' >>/etc/etcd.env");

    SnapshotSource source = SnapshotSourceProbe.read(host).orElseThrow();
    assertThat(source)
        .isEqualTo(new SnapshotSource("etcd1", hosts.clientUrl(1), true, Optional.of(uid)));

    String directory = "/var/backups/kubegraft/before-reset";
    RealEtcdHosts.carryOut(
        new EtcdSnapshot(
            host,
            new EtcdAction.Snapshot(
                source.name(), source.clientUrl(), directory, 1000, Optional.empty())));
    sh("systemctl stop etcd.service");
    assertThat(SnapshotSourceProbe.read(host)).isEmpty();
    String ca = TiesProbe.read(host).memberCa().orElseThrow();
    RealEtcdHosts.carryOut(new MemberCleaning(host, new RemovalAction.DeleteMember(List.of(ca))));

    assertThat(host.path("/var/lib/etcd")).isEmptyDirectory();
    assertThat(host.path(directory)).isDirectoryContaining("glob:**/etcd-*.db");
  }

  @Test
  void aStoppedMemberIsToldFromADamagedAndALostOne() {
    Supplier<String> damage = () -> MemberDataProbe.read(host).orElseThrow().damage().orElse("");
    sh("systemctl stop etcd.service");
    assertThat(damage.get()).isEmpty();
    sh(
        "sed -i s/open/shut/ /var/lib/etcd/member/wal/*.wal; systemctl start etcd.service; while systemctl is-active; do sleep 0.1; done");
    assertThat(damage.get()).contains("corrupt", "crc mismatch");
    sh("rm -r /var/lib/etcd/member");
    assertThat(damage.get()).contains("lost");
  }
}

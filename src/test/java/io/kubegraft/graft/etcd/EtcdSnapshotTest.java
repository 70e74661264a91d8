package io.kubegraft.graft.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.host.LocalHost;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.problem.Hint;
import io.kubegraft.problem.Operator;
import io.kubegraft.session.StepSurvey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Snapshots of a real etcd by its real etcdctl.
@Timeout(120)
@Tag("integration")
class EtcdSnapshotTest {
  private static final String FOLDER = "/var/backups/kubegraft";

  @TempDir private Path folder;
  private RealEtcdHosts hosts;
  private IsolatedHost host;

  @BeforeEach
  void oneMember() throws Exception {
    assumeTrue(LocalHost.has("etcd") && LocalHost.has("etcdctl"), "no etcd on this machine");
    assumeTrue(LocalHost.has("openssl") && LocalHost.has("unshare"), "no openssl or unshare");
    assumeTrue(IsolatedHost.canBe(), "no mount namespaces for us on this machine");
    hosts = RealEtcdHosts.founded(folder);
    host = hosts.host(1);
  }

  @AfterEach
  void nothingIsLeftRunning() {
    if (hosts != null) {
      hosts.close();
    }
  }

  @Test
  void whatIsRestoredFromItIsWhole() throws Exception {
    for (int i = 0; i < 20; i++) {
      hosts.etcdctl(1, "put /registry/pods/p" + i + " value" + i);
    }
    String told = RealEtcdHosts.carryOut(snapshot(5));

    Path file = files().getFirst();
    assertThat(file.getFileName().toString()).matches("etcd-\\d{8}T\\d{6}Z-rev21\\.db");
    assertThat(told)
        .matches(
            "k8s-node1:" + FOLDER + "/etcd-\\S+-rev21\\.db \\(\\d+ kB, revision 21, \\d+ keys\\)");
    assertThat(host.must("stat -c %a " + FOLDER + " " + FOLDER + "/*", RealEtcdHosts.LIMIT))
        .isEqualTo("700\n600\n");

    host.must("systemctl stop etcd.service; rm -rf /var/lib/etcd", RealEtcdHosts.LIMIT);
    host.must(
        """
        set -ea
        . /etc/etcd.env
        ETCDCTL_API=3
        etcdctl snapshot restore %s/*.db --name "$ETCD_NAME" --data-dir "$ETCD_DATA_DIR" \\
          --initial-cluster "$ETCD_INITIAL_CLUSTER" \\
          --initial-advertise-peer-urls "$ETCD_INITIAL_ADVERTISE_PEER_URLS"
        systemctl start etcd.service
        n=0
        until etcdctl endpoint health; do n=$((n + 1)); [ $n -lt 50 ]; sleep 0.2; done
        """
            .formatted(FOLDER),
        RealEtcdHosts.LIMIT);
    assertThat(hosts.etcdctl(1, "get --prefix --print-value-only /registry/pods/").lines())
        .hasSize(20)
        .contains("value0", "value19");
  }

  @Test
  void theNewestAreKeptAndNobodyElsesFileIsDeleted() throws Exception {
    Path own = host.path(FOLDER);
    Files.createDirectories(own);
    for (String name :
        List.of(
            "etcd-20200101T000000Z-rev9.db",
            "etcd-20210101T000000Z-rev10.db",
            "etcd-20220101T000000Z-rev8.db",
            "etcd-before-upgrade.db",
            ".etcd-20230101T000000Z.part")) {
      Files.writeString(own.resolve(name), name);
    }

    assertThat(RealEtcdHosts.carryOut(snapshot(2))).endsWith("; 2 older deleted");

    assertThat(files())
        .extracting(file -> file.getFileName().toString())
        .hasSize(3)
        .contains("etcd-20220101T000000Z-rev8.db", "etcd-before-upgrade.db");
  }

  @Test
  void theFirstOneOfAnUpgradeOutlivesAllThatFollow() throws Exception {
    RealEtcdHosts.carryOut(snapshot(1, Optional.of("1.37")));
    Path first = files().getFirst();

    for (Optional<String> upgrade : List.of(Optional.of("1.37"), Optional.<String>empty())) {
      hosts.etcdctl(1, "put a b");
      RealEtcdHosts.carryOut(snapshot(1, upgrade));
    }

    assertThat(first.toString()).endsWith("-before-1.37.db");
    assertThat(files()).hasSize(2).contains(first);
  }

  @Test
  void anUpgradeThatWasGivenUpWeeksAgoGetsAnotherFirstOneAndThoseOfTwoOthersStay()
      throws Exception {
    Path own = Files.createDirectories(host.path(FOLDER));
    for (String name :
        List.of(
            "etcd-20200101T000000Z-rev1-before-1.37.db",
            "etcd-20210101T000000Z-rev2-before-1.35.db",
            "etcd-20220101T000000Z-rev3-before-1.36.db",
            "etcd-20230101T000000Z-rev4-before-1.36.4.db")) {
      Files.setLastModifiedTime(Files.writeString(own.resolve(name), name), FileTime.fromMillis(0));
    }

    RealEtcdHosts.carryOut(snapshot(5, Optional.of("1.37")));

    assertThat(files())
        .extracting(file -> file.getFileName().toString().replaceAll(".*-before-", ""))
        .containsExactlyInAnyOrder("1.37.db", "1.36.db", "1.36.4.db", "1.37.db");
  }

  /// Its member would wait for everything else that is in memory on its way to the same disk.
  @Test
  void onlyTheSnapshotIsWrittenToDiskAndNotEverything() throws Exception {
    Path syncs = RealEtcdHosts.syncsOf(host);

    RealEtcdHosts.carryOut(snapshot(5));

    assertThat(Files.readAllLines(syncs))
        .containsExactly(FOLDER + "/" + files().getFirst().getFileName() + " " + FOLDER);
  }

  @Test
  void oneThatIsNotWholeIsNotKeptAndTheStepFails() throws Exception {
    RealEtcdHosts.program(
        host,
        "etcdctl",
        """
        #!/bin/sh
        /usr/bin/etcdctl "$@" || exit
        case $* in *"snapshot save"*) for f; do :; done; printf x | dd of="$f" bs=1 seek=5000 conv=notrunc 2>/dev/null ;; esac
        """);

    assertThatThrownBy(() -> RealEtcdHosts.carryOut(snapshot(5)))
        .isInstanceOf(StepException.class)
        .hasMessageContaining("its SHA-256 checksum is wrong")
        .hasMessageContaining("Nothing in etcd was changed");
    assertThat(files()).isEmpty();
  }

  @Test
  void oneThatIsOlderThanTheMemberIsNotGood() throws Exception {
    hosts.etcdctl(1, "put a b");
    RealEtcdHosts.program(
        host,
        "etcdctl",
        """
        #!/bin/sh
        case $* in
          *"endpoint status"*) /usr/bin/etcdctl "$@" | sed 's/"revision":[0-9]*/"revision":99/' ;;
          *) exec /usr/bin/etcdctl "$@" ;;
        esac
        """);

    assertThatThrownBy(() -> RealEtcdHosts.carryOut(snapshot(5)))
        .hasMessageContaining("found revision 2, expected 99 or later");
    assertThat(files()).isEmpty();
  }

  private static final String WITHOUT_STATUS =
      """
      #!/bin/sh
      case $* in
        *"snapshot status"*) echo "NAME:"; echo "  snapshot - Manages etcd node snapshots" ;;
        version) echo "etcdctl version: 3.6.4"; echo "API version: 3.6" ;;
        *) exec /usr/bin/etcdctl "$@" ;;
      esac
      """;

  private Plan planned() {
    StepList steps = new StepList();
    steps
        .in(Phase.ETCD)
        .add(
            host.name(),
            new EtcdAction.Snapshot("etcd1", "", FOLDER, 5, Optional.empty()),
            "",
            List.of());
    return StepSurvey.admitted(
        new Plan(steps.all(), List.of(), List.of(), List.of(), new TreeSet<>()),
        new FewHosts(List.of(host)),
        1);
  }

  @Test
  void aMissingEtcdutlIsRefusedInThePlanUntilTheAdviceIsTaken() throws Exception {
    assertThat(planned().refusals()).as("an older etcdctl needs none").isEmpty();
    RealEtcdHosts.program(host, "etcdctl", WITHOUT_STATUS);
    // In the place of GitHub: an archive whose folder has its name, as etcd's makers pack it.
    RealEtcdHosts.program(
        host,
        "curl",
        """
        #!/bin/sh
        name=etcd-v3.6.4-linux-$(dpkg --print-architecture)
        [ "$2" = "https://github.com/etcd-io/etcd/releases/download/v3.6.4/$name.tar.gz" ] || exit 22
        mkdir -p "/var/lib/site/$name" && cd /var/lib/site || exit
        printf '#!/bin/sh\\nETCDCTL_API=3 exec /usr/bin/etcdctl "$@"\\n' >"$name/etcdutl"
        chmod +x "$name/etcdutl"
        tar -cz "$name"
        """);

    Plan refused = planned();

    assertThat(refused.steps()).isEmpty();
    assertThat(refused.refusals().getFirst().what()).contains("k8s-node1: etcdutl is missing");
    Hint advice = refused.refusals().getFirst().next().hints().getFirst();
    host.must(((Hint.OnHost) advice).command(), RealEtcdHosts.LIMIT);
    assertThat(planned().refusals()).isEmpty();
    assertThat(RealEtcdHosts.carryOut(snapshot(5))).contains("revision");
  }

  @Test
  void theHostsEtcdutlAlsoLooksForDataOfTheOldApi() throws Exception {
    host.must(
        "sed -i 's,^ExecStart=.*,ExecStart=/image/etcd,' /etc/systemd/system/etcd.service",
        RealEtcdHosts.LIMIT);
    RealEtcdHosts.program(host, "etcdutl", "#!/bin/sh\necho No custom content found in v2store\n");

    assertThat(V2Store.of(host)).isEqualTo(new V2Store.Clean());
  }

  @Test
  void whereEtcdctlNoLongerLooksAtSnapshotsEtcdutlDoes() throws Exception {
    RealEtcdHosts.program(host, "etcdctl", WITHOUT_STATUS);
    RealEtcdHosts.program(
        host, "etcdutl", "#!/bin/sh\nETCDCTL_API=3 exec /usr/bin/etcdctl \"$@\"\n");

    assertThat(RealEtcdHosts.carryOut(snapshot(5))).contains("revision");
    assertThat(files()).hasSize(1);
  }

  @Test
  void whereNothingLooksAtSnapshotsNoneIsKeptAndWhatIsMissingIsNamed() throws Exception {
    RealEtcdHosts.program(host, "etcdctl", WITHOUT_STATUS);

    assertThatThrownBy(() -> RealEtcdHosts.carryOut(snapshot(5)))
        .isInstanceOfSatisfying(
            StepException.class,
            e ->
                assertThat(e.next().inWords(Operator.unknown()))
                    .contains("/usr/local/bin", "etcdutl", "k8s-node1"))
        .hasMessageContainingAll("etcdutl is missing", "3.6", "nothing in etcd was changed");
    assertThat(files()).isEmpty();
  }

  @Test
  void aMemberThatDoesNotAnswerGivesNone() throws Exception {
    host.must("systemctl stop etcd.service", RealEtcdHosts.LIMIT);

    assertThatThrownBy(() -> RealEtcdHosts.carryOut(snapshot(5)))
        .isInstanceOf(StepException.class)
        .hasMessageContaining("etcdctl failed");
  }

  @Test
  void withoutRoomNothingIsWrittenAndOldSnapshotsStay() throws Exception {
    old("etcd-20200101T000000Z-rev9.db", 1);
    old("etcd-20210101T000000Z-rev10.db", 1);
    RealEtcdHosts.program(
        host, "df", "#!/bin/sh\necho head\necho /dev/sda1 9000000 0 100000 90% /var\n");

    assertThatThrownBy(() -> RealEtcdHosts.carryOut(snapshot(2)))
        .isInstanceOfSatisfying(
            StepException.class,
            e ->
                assertThat(e.next().inWords(Operator.unknown()))
                    .contains("df -h " + FOLDER, "kubegraft apply"))
        .hasMessageContainingAll("not enough space", "102 MB are", "Nothing in etcd was changed");
    assertThat(files()).hasSize(2);
  }

  /// The disk has room for the new one as soon as the oldest is gone.
  @Test
  void whereRoomIsShortTheOldestGoesFirstAndTheOthersStay() throws Exception {
    old("etcd-20200101T000000Z-rev9.db", 200);
    old("etcd-20210101T000000Z-rev10.db", 1);
    old("etcd-20220101T000000Z-rev11.db", 1);
    RealEtcdHosts.program(
        host,
        "df",
        """
        #!/bin/sh
        [ -e %1$s/etcd-20200101T000000Z-rev9.db ] && free=100000 || free=300000
        echo head
        echo /dev/sda1 9000000 0 $free 90%% /var
        """
            .formatted(FOLDER));
    RealEtcdHosts.program(
        host,
        "etcdctl",
        """
        #!/bin/sh
        case $* in *"snapshot save"*) ls %s >/var/log/then ;; esac
        exec /usr/bin/etcdctl "$@"
        """
            .formatted(FOLDER));

    assertThat(RealEtcdHosts.carryOut(snapshot(3))).endsWith("; 1 older deleted");

    assertThat(Files.readAllLines(host.path("/var/log/then")))
        .containsExactly("etcd-20210101T000000Z-rev10.db", "etcd-20220101T000000Z-rev11.db");
    assertThat(files()).hasSize(3);
  }

  @Test
  void aDiskThatFillsMeanwhileEndsItAndNothingIsLeftThere() throws Exception {
    RealEtcdHosts.program(
        host,
        "df",
        """
        #!/bin/sh
        [ -e /var/log/writes ] && free=1000 || free=900000
        echo head
        echo /dev/sda1 9000000 0 $free 90% /var
        """);
    RealEtcdHosts.program(host, "etcdctl", SLOW);

    assertThatThrownBy(() -> RealEtcdHosts.carryOut(snapshot(5)))
        .isInstanceOfSatisfying(
            StepException.class,
            e -> assertThat(e.next().inWords(Operator.unknown())).contains("df -h " + FOLDER))
        .hasMessageContaining("the disk filled up while it was written");
    assertThat(files()).isEmpty();
  }

  @Test
  void whatEtcdctlCouldNotWriteForLackOfSpaceIsSaidAndDeleted() throws Exception {
    RealEtcdHosts.program(
        host,
        "etcdctl",
        """
        #!/bin/sh
        case $* in
          *"snapshot save"*)
            for f; do :; done
            echo part >"$f.part"
            echo "Error: could not write $f.part: no space left on device" >&2
            exit 5
            ;;
          *) exec /usr/bin/etcdctl "$@" ;;
        esac
        """);

    assertThatThrownBy(() -> RealEtcdHosts.carryOut(snapshot(5)))
        .hasMessageContaining("the disk filled up while it was written");
    assertThat(files()).isEmpty();
  }

  /// Writes a part, and then takes for ever.
  private static final String SLOW =
      """
      #!/bin/sh
      case $* in
        *"snapshot save"*)
          for f; do :; done
          echo part >"$f.part"
          echo $$ >/var/log/writes
          exec sleep 1000
          ;;
        *) exec /usr/bin/etcdctl "$@" ;;
      esac
      """;

  /// As when the connection is lost: everything that the script started is told to end.
  @Test
  void oneThatIsBrokenOffLeavesNothing() throws Exception {
    // Its parent is the script.
    RealEtcdHosts.program(
        host,
        "etcdctl",
        SLOW.replace("exec sleep", "(sleep 0.3; kill $PPID) >/dev/null 2>&1 &\n    exec sleep"));

    assertThatThrownBy(() -> RealEtcdHosts.carryOut(snapshot(5))).isInstanceOf(StepException.class);

    assertThat(files()).isEmpty();
    long slow = Long.parseLong(Files.readString(host.path("/var/log/writes")).strip());
    assertThat(ProcessHandle.of(slow).filter(ProcessHandle::isAlive)).isEmpty();
  }

  private void old(String name, int megabytes) throws IOException {
    Path own = host.path(FOLDER);
    Files.createDirectories(own);
    Files.write(own.resolve(name), new byte[megabytes << 20]);
  }

  private Work snapshot(int keep) {
    return snapshot(keep, Optional.empty());
  }

  private Work snapshot(int keep, Optional<String> upgrade) {
    return new EtcdSnapshot(
        host, new EtcdAction.Snapshot("etcd1", hosts.clientUrl(1), FOLDER, keep, upgrade));
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(host.path(FOLDER))) {
      return files.sorted().toList();
    }
  }
}

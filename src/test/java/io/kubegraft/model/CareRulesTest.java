package io.kubegraft.model;

import static io.kubegraft.plan.Plans.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.backup.StoredKeys;
import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.cluster.controlplane.ControlPlaneKeys;
import io.kubegraft.cluster.controlplane.EndpointUse;
import io.kubegraft.cluster.etcd.MemberData;
import io.kubegraft.cluster.host.HostPods;
import io.kubegraft.cluster.host.RebootMark;
import io.kubegraft.operation.defrag.Defragment;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.Plans;
import io.kubegraft.plan.backup.BackupPlan;
import io.kubegraft.plan.backup.RestorePlan;
import io.kubegraft.plan.certificates.Surveys;
import io.kubegraft.plan.reboot.RebootPlan;
import io.kubegraft.plan.recovery.Recovery;
import io.kubegraft.plan.step.BackupAction;
import io.kubegraft.plan.step.Impact;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.TurnAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What the planners of backup, restore, defrag and reboot refuse and say, on a cluster of three
/// control planes with etcd and three workers.
class CareRulesTest {
  private final ModelCluster cluster = shaped(3);
  private final CareLooks care = new CareLooks(cluster);
  private final Machine second = cluster.machine("cp-1");
  private StoredKeys then = care.now;

  private static ModelCluster shaped(int planes) {
    Random random = new Random(1);
    return Stream.generate(() -> ModelCluster.of(random, false))
        .filter(it ->
            it.members.size() == planes
                && it.machines(Machine::isControlPlane).size() == planes
                && it.machines.size() == planes + 3)
        .findFirst()
        .orElseThrow();
  }

  private static Looks looks(ModelCluster of) {
    return new Looks(of, of.spec(), "cp-0");
  }

  private static String notes(Plan plan) {
    return plan.notes().stream().map(Note::text).collect(Collectors.joining("\n"));
  }

  private static List<String> hosts(Plan plan, String kind) {
    return plan.steps().stream()
        .filter(step -> step.action().kind().equals(kind))
        .map(Step::host)
        .toList();
  }

  private Plan backup() {
    return BackupPlan.of(cluster.spec(), care.backup(looks(cluster)), "backups", Optional.of(3));
  }

  @Test
  void aBackupIsComparedWithAnotherMemberThanItsOwn() {
    assertThat(((BackupAction.Take) Plans.action(backup(), "backup/cp-2")).comparedWith())
        .isEqualTo(cluster.machine("cp-0").clientUrl());
  }

  @Test
  void aBackupWithoutTheFilesOfAHostIsMadeAndDeletesNoOlderOne() {
    second.on = false;
    assertThat(backup().leftOut()).extracting(LeftOut::host).containsExactly("cp-1");
    assertThat(((BackupAction.Take) Plans.action(backup(), "backup/cp-2")).keep()).isEmpty();
  }

  @Test
  void nearTheQuotaThePlansSayThatTheStoreCanGrow() {
    cluster.storeBytes = 1_900_000_000;
    assertThat(notes(backup())).contains("kubegraft defrag");
    assertThat(notes(defrag(cluster, care))).contains("can raise the NOSPACE alarm");
  }

  @Test
  void withoutRoomHereOrThereNothingBegins() {
    care.room = 0;
    assertRefused(backup(), "on this machine");
    assertRefused(restore(), "on this machine");
    care.free = 1000;
    assertRefused(restore(), "cp-0: the restored data need");
    assertRefused(defrag(cluster, care), "a second copy");
  }

  private Plan restore(Rotated... accepted) {
    return new RestorePlan(
            cluster.spec(),
            care.restore(),
            CareTasks.restoring(CareLooks.backup(then), "t", accepted))
        .plan();
  }

  private void rotate(Rotated key, String... digests) {
    Map<String, List<String>> keys = new TreeMap<>(care.plane.digests());
    keys.put(key.id(), List.of(digests));
    care.plane = new ControlPlaneKeys(care.plane.kubernetes(), keys);
  }

  @ParameterizedTest
  @EnumSource(names = "ETCD_CA", mode = EnumSource.Mode.EXCLUDE)
  void aBackupFromBeforeARotationIsRefusedUntilThatIsAccepted(Rotated key) {
    rotate(key, "new");
    assertRefused(restore(), "from before the " + key.inWords());
    assertThat(notes(restore(key))).contains("(--accept-rotated)");
  }

  @Test
  void aNewCaOfEtcdAndOneMoreEncryptionKeyDoNoHarm() {
    rotate(Rotated.ETCD_CA, "new");
    rotate(Rotated.ENCRYPTION_KEY, "new", "encryption-key");
    assertThat(restore().refusals()).isEmpty();
  }

  @Test
  void aBackupOfAnotherClusterIsRefused() {
    Stream.of(Rotated.values()).forEach(key -> rotate(key, "other"));
    assertRefused(restore(), "is from another cluster");
  }

  @Test
  void aBackupOfANewerKubernetesOrEtcdIsRefusedAndOfAnOlderOneNamed() {
    care.plane = new ControlPlaneKeys("v1.36.3", CareLooks.KEYS);
    assertThat(notes(restore())).contains("upgrade --to v1.36.3");
    care.plane = new ControlPlaneKeys("v1.34.9", CareLooks.KEYS);
    second.etcd = "3.5.21";
    assertRefused(restore(), "Kubernetes v1.35.4");
    assertRefused(restore(), "etcd 3.6.16");
  }

  @Test
  void aRestoreNeedsEveryMember() {
    second.on = false;
    assertRefused(restore(), "cp-1: no route");
    cluster.machines.remove("cp-1");
    assertRefused(restore(), second.peerUrl());
  }

  @Test
  void anApiServerOutsideTheInventoryAndARotationStopARestore() {
    care.now =
        CareLooks.stored(
            "masterleases/a",
            "masterleases/b",
            "masterleases/c",
            "masterleases/d",
            "configmaps/kube-system/" + Rotation.configMap(Rotated.ETCD_CA));
    assertRefused(restore(), "4 API servers are running");
    assertRefused(restore(), "is being rotated");
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 900, 1_000_000_499, 7_000_000_000L})
  void theRevisionIsRaisedFarPastTheLiveOne(long live) {
    care.revision = live;
    assertThat(500 + ((BackupAction.Stage) Plans.action(restore(), "restore-stage/cp-0")).bump())
        .isGreaterThan(live + 1_000_000_000);
  }

  @Test
  void thePlanNamesWhatVanishesAndReturnsAndWhatBecomesOfNodes() {
    cluster.lead(cluster.members.getFirst());
    cluster.machine("w-2").on = false;
    then =
        CareLooks.stored(
            "namespaces/shop",
            "example.org/widgets/shop/one",
            "secrets/a/b",
            "minions/old",
            "minions/w-1",
            "events/a/x");
    care.now =
        CareLooks.stored("services/specs/a/web", "secrets/a/b 7", "minions/w-0", "minions/w-1 8");
    Plan plan = restore();
    assertThat(notes(plan))
        .contains(
            "are deleted:\nservices: a/web\n",
            "are recreated:\nnamespaces: shop\nwidgets.example.org: shop/one\n",
            "earlier content:\nsecrets: a/b\n",
            "pods are stopped: w-0, w-1",
            "their pod CIDR: old")
        .doesNotContain("events");
    assertThat(((BackupAction.Stage) Plans.action(plan, "restore-stage/cp-0")).kept())
        .containsExactly("/registry/minions/w-0", "/registry/minions/w-1", "/registry/minions/old");
    assertThat(plan.leftOut()).extracting(LeftOut::host).containsExactly("w-2");
  }

  @Test
  void aClusterThatIsDownIsRestoredAndThePlanSaysThatThereIsNoUndo() {
    cluster.members.forEach(member -> member.host.etcdRuns = false);
    assertThat(hosts(restore(), "etcd-swap")).hasSize(3);
    assertThat(hosts(restore(), "backup")).isEmpty();
    assertThat(notes(restore())).contains("neither compared nor backed up");
  }

  @Test
  void theRestoreOfAnotherBackupIsNotContinued() {
    second.restore =
        Optional.of(
            new MemberData.RestoreMark(
                "other", "t0", cluster.peers(), 1, "", MemberData.Stage.SWAPPED));
    assertThat(hosts(restore(), "restore-stage")).hasSize(3);
  }

  @ParameterizedTest
  @CsvSource({"STAGED, backups/before-t", "SWAPPED, first"})
  void whenAHostHasDiedInARestoreTheOthersBeginAnew(MemberData.Stage stage, String undo) {
    cluster.members.forEach(member ->
        member.host.restore =
            Optional.of(
                new MemberData.RestoreMark("id", "t0", cluster.peers(), 1, "first", stage)));
    cluster.machine("cp-0").kubeletRuns = false;
    cluster.machines.remove("cp-1");
    cluster.lead(cluster.members.getFirst());
    MemberData.RestoreMark mark =
        ((BackupAction.Stage) Plans.action(restore(), "restore-stage/cp-0")).mark();
    assertThat(mark.peers()).hasSize(2);
    assertThat(mark.undo()).isEqualTo(undo);
  }

  @Test
  void aRotationOfThatTimeIsForgottenOnlyIfTheHostsAreFurther() {
    then =
        CareLooks.stored(
            "leases/kube-system/kubegraft",
            "configmaps/kube-system/" + Rotation.configMap(Rotated.ETCD_CA));
    assertThat(((BackupAction.Settle) Plans.action(restore(), "etcd-settle/cp-0")).locks())
        .hasSize(1);
    rotate(Rotated.ETCD_CA, "new");
    assertThat(((BackupAction.Settle) Plans.action(restore(), "etcd-settle/cp-0")).locks())
        .hasSize(2);
  }

  @Test
  void anEtcdThatIsOnlySlowDoesNotCostTheUndo() {
    care.unlisted = true;
    assertRefused(restore(), "does not list its keys");
  }

  @Test
  void recoverTakesABackupOnlyIfNoMemberHasItsData() {
    cluster.members.forEach(member -> member.host.on = member.host.equals(second));
    Supplier<Plan> plan =
        () ->
            Recovery.of(cluster.spec(), Looks.remains(cluster), Optional.of(CareLooks.backup(then)))
                .plan(Looks.remains(cluster));
    assertThat(notes(plan.get())).contains("old.tar.gpg is not used");
    second.etcdData = second.etcdRuns = false;
    assertThat(Plans.before(plan.get(), "restore/cp-1")).contains("send-snapshot/cp-1");
  }

  private static Plan defrag(ModelCluster of, CareLooks care) {
    return new Defragment().plan(of.spec(), care.defrag(looks(of)));
  }

  @Test
  void theLeaderIsDefragmentedAndRebootedLast() {
    cluster.lead(cluster.members.getFirst());
    assertThat(hosts(defrag(cluster, care), "defrag")).containsExactly("cp-1", "cp-2", "cp-0");
    assertThat(hosts(reboot(), "reboot"))
        .containsExactly("cp-1", "cp-2", "cp-0", "w-0", "w-1", "w-2");
    assertThat(notes(reboot())).contains("cp-1; cp-2; cp-0; w-0; w-1, w-2");
  }

  @ParameterizedTest
  @CsvSource({"3, 1000000, 0", "3, 1000000000, 3", "1, 1000000000, 0"})
  void onlyALargeMemberThatOthersCanDoWithoutIsStopped(int members, long bytes, int restarts) {
    ModelCluster other = shaped(members);
    other.storeBytes = bytes;
    assertThat(defrag(other, new CareLooks(other)).disruptions()).hasSize(restarts);
  }

  @Test
  void whileAMemberIsDownNothingIsDefragmentedOrRebooted() {
    second.etcdRuns = false;
    assertRefused(defrag(cluster, care), "etcd2");
    assertRefused(reboot(), "etcd2");
    cluster.full = true;
    assertThat(hosts(defrag(cluster, care), "defrag-full"))
        .as("but a full store")
        .containsExactlyInAnyOrder("cp-0", "cp-2");
  }

  private Plan rebuild() {
    return care.rebuild(looks(cluster), cluster.spec(), second).plan();
  }

  @Test
  void aMemberThatIsHealthyOrOnlyStoppedKeepsItsData() {
    assertThat(rebuild().nothingToDo()).isTrue();
    second.etcdRuns = false;
    assertRefused(rebuild(), "it has its data");
  }

  @Test
  void nothingIsWrittenWhereADiskIsNotMounted() {
    care.unmounted = Optional.of("/data");
    assertRefused(rebuild(), "/data, which is not mounted");
    assertRefused(restore(), "/data, which is not mounted");
  }

  @Test
  void noMemberIsBuiltFromOthersThatDifferOrAreDown() {
    second.etcdRuns = second.etcdData = false;
    cluster.machine("cp-2").history = "odd";
    assertRefused(rebuild(), "differ among themselves");
    cluster.machine("cp-2").etcdRuns = false;
    assertRefused(rebuild(), "is not rebuilt");
  }

  @Test
  void podsThatAreNewerThanTheBackupAreNamedAndStopOnAllNodesBeforeEtcdGoesBack() {
    then = CareLooks.stored("pods/a/db-0", "pods/a/web-5d-old", "pods/a/cache-0");
    care.now =
        CareLooks.stored(
            "pods/a/db-0 9",
            "pods/a/web-5d-new 9",
            "pods/a/cache-0",
            "statefulsets/a/db",
            "deployments/a/web",
            "pods/a/mail-x 9",
            "jobs/a/mail");
    care.pods.put(
        "w-0",
        new HostPods(
            Map.of("1-1", "a/db-0", "2-2", "a/web-5d-new", "3-3", "a/cache-0", "4-4", "a/mail-x"),
            true));
    care.pods.put("w-1", new HostPods(Map.of("5-5", "a/deleted-before-the-backup"), false));

    Plan plan = restore();

    assertThat(Plans.action(plan, "stop-pods/w-0"))
        .isEqualTo(new BackupAction.StopPods(List.of("3-3")));
    assertThat(Plans.before(plan, "etcd-swap/cp-0")).contains("stop-pods/w-0", "stop-pods/cp-1");
    assertThat(plan.impacts())
        .filteredOn(impact -> impact.kind() == Impact.Kind.REPLACED)
        .extracting(Impact::name)
        .containsExactly("a/db", "a/web");
    assertThat(notes(plan)).containsPattern("no crictl.*: w-1");
  }

  @Test
  void cronJobsThatWillRunAgainAndVolumesThatHaveMovedAreNamed() {
    then =
        CareLooks.stored(
            "cronjobs/a/bills",
            "cronjobs/a/idle",
            "volumeattachments/csi-1",
            "volumeattachments/csi-3");
    care.now =
        CareLooks.stored(
            "cronjobs/a/bills 9",
            "cronjobs/a/idle",
            "volumeattachments/csi-2",
            "volumeattachments/csi-3");

    assertThat(restore().impacts())
        .extracting(impact -> impact.kind().id() + " " + impact.name())
        .containsExactly(
            "api default/kubernetes", "volume csi-1", "volume csi-2", "cron-job a/bills");
  }

  @Test
  void aDeletedNodeReturnsIfNoNewerOneCanHaveItsPodRange() {
    then = CareLooks.stored("minions/gone");

    assertThat(((BackupAction.Stage) Plans.action(restore(), "restore-stage/cp-0")).kept())
        .isEmpty();
    assertThat(notes(restore())).contains("removes one again: gone");
  }

  @Test
  void workloadsAreListedBeforeCustomResources() {
    care.now =
        CareLooks.stored("crd.projectcalico.org/ipamhandles/x", "secrets/a/s", "statefulsets/a/db");

    assertThat(notes(restore())).containsSubsequence("statefulsets", "secrets", "ipamhandles");
  }

  private Plan reboot() {
    return reboot(cluster, "desk");
  }

  private static Plan reboot(ModelCluster of, String ownBootId) {
    return RebootPlan.of(
        of.spec(),
        new CareLooks(of).reboot(looks(of), ownBootId),
        CareTasks.rebooting(false, false, 2, false));
  }

  @Test
  void aHostIsLeftOutIfItCannotComeBackOrBeSpared() {
    ModelCluster small = shaped(1);
    small.machine("w-0").bootObstacles = List.of(new Problem(Code.REBOOT, "swap", Next.none()));
    Plan plan = reboot(small, "w-10");
    assertThat(plan.leftOut())
        .extracting(LeftOut::what)
        .containsExactly(
            "the API is unavailable while it reboots: it is the only control plane",
            "a reboot is not safe:  swap",
            "kubegraft itself runs on it");
    assertThat(hosts(plan, "reboot")).containsExactly("w-2");
  }

  @Test
  void theOnlyControlPlaneBehindTheEndpointIsNotRebootedWithoutConsent() {
    Machine first = cluster.machines(Machine::isControlPlane).getFirst();
    cluster.endpoint = Optional.of("api.example.org:6443");
    EndpointUse use = new EndpointUse(Optional.empty(), List.of(first.address()), false);

    Plan plan =
        RebootPlan.of(
            cluster.spec(),
            new CareLooks(cluster).reboot(looks(cluster), "", Optional.of(use)),
            CareTasks.rebooting(false, false, 2, false));

    assertThat(plan.leftOut()).extracting(LeftOut::host).containsExactly(first.name);
    assertThat(plan.leftOut().getFirst().what())
        .contains("points only to " + first.name, "--local-proxy");
  }

  @Test
  void aHostThatHasNotComeBackHoldsUpTheNextRunToo() {
    cluster.machine("w-1").on = false;
    cluster.reboots.put("w-1", new RebootMark("other", "w-10", Surveys.NOW, false));
    Plan plan = reboot();
    assertThat(plan.steps().subList(1, plan.steps().size()))
        .isNotEmpty()
        .allMatch(step -> Plans.before(plan, step.id()).contains("return/w-1"));
  }

  @Test
  void aHostThatTheCommandHasMadeUnfitStopsAllOthers() {
    second.labels.put(TurnAction.LABEL, "reboot");
    second.bootObstacles = List.of(new Problem(Code.REBOOT, "swap", Next.none()));
    assertRefused(reboot(), "must be finished first");
  }

  @Test
  void whatAnotherCommandOrLastMonthsHasRebootedRebootsAgain() {
    String round = CareTasks.rebooting(false, false, 1, true).round();
    cluster.reboots.putAll(
        Map.of(
            "w-0",
            new RebootMark(round, "x", Surveys.NOW, true),
            "w-1",
            new RebootMark("other", "x", Surveys.NOW, true),
            "w-2",
            new RebootMark(round, "x", Surveys.NOW - 30 * HostCertificate.DAY, true)));
    assertThat(hosts(reboot(), "reboot")).contains("w-1", "w-2").doesNotContain("w-0");
  }

  @Test
  void aNodeThatTheOperatorHasCordonedStaysSoAndOneOfAnUpgradeIsRefused() {
    second.cordoned = true;
    assertThat(hosts(reboot(), "uncordon")).hasSize(5).doesNotContain("cp-1");
    second.labels.put(TurnAction.LABEL, "v1.36.3");
    assertRefused(reboot(), "upgrade of node cp-1");
  }

  @Test
  void aHostThatWasMendedByHandLastMonthIsRebootedToday() {
    cluster.reboots.put(
        "w-0",
        new RebootMark(
            CareTasks.rebooting(false, false, 1, true).round(),
            "x",
            Surveys.NOW - 30 * HostCertificate.DAY,
            false));
    assertThat(hosts(reboot(), "reboot")).contains("w-0");
  }

  @Test
  void noHostRebootsUnderACommandThatStillRuns() {
    second.busy = true;
    assertRefused(reboot(), "still running");
  }
}

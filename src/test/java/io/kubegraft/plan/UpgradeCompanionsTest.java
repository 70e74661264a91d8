package io.kubegraft.plan;

import static io.kubegraft.plan.Plans.assertRefused;
import static io.kubegraft.plan.Plans.before;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.etcd.MemberSetup;
import io.kubegraft.cluster.host.Installed;
import io.kubegraft.cluster.upgrade.Surroundings;
import io.kubegraft.plan.step.CompanionAction;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Operator;
import io.kubegraft.release.Companion;
import io.kubegraft.release.CompanionFile;
import io.kubegraft.release.Companions;
import io.kubegraft.release.Minor;
import io.kubegraft.release.Release;
import io.kubegraft.release.StoredCompanion;
import io.kubegraft.release.Version;
import io.kubegraft.run.PastTimes;
import io.kubegraft.session.Forecasts;
import io.kubegraft.view.plan.PlanText;
import io.kubegraft.view.text.Look;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// When etcd, containerd, runc and CoreDNS go along, and what is said where they don't.
class UpgradeCompanionsTest {
  private final UpgradeWorld world = new UpgradeWorld("v1.35.4").has("v1.36.3").withOldCompanions();

  private static List<String> changes(Plan plan, Companion companion) {
    return plan.steps().stream()
        .filter(step -> step.action() instanceof CompanionAction it && it.companion() == companion)
        .map(step -> step.host() + " " + ((CompanionAction) step.action()).to())
        .toList();
  }

  private static String notes(Plan plan) {
    return plan.notes().stream().map(Note::text).collect(Collectors.joining("\n"));
  }

  @Test
  void etcdTakesItsVersionsMemberByMemberEachAfterASnapshotAndBeforeTheControlPlanes() {
    Plan plan = world.plan("1.36");

    assertThat(changes(plan, Companion.ETCD))
        .containsExactly(
            "cp-1 v3.5.35",
            "cp-2 v3.5.35",
            "cp-3 v3.5.35",
            "cp-1 v3.6.16",
            "cp-2 v3.6.16",
            "cp-3 v3.6.16");
    assertThat(before(plan, "new-etcd/cp-1")).contains("snapshot/cp-1", "programs/cp-3");
    assertThat(before(plan, "new-etcd/cp-3")).contains("new-etcd/cp-2");
    assertThat(Plans.step(plan, "snapshot/cp-1/2").after()).containsExactly("new-etcd/cp-3");
    assertThat(before(plan, "new-etcd/cp-1/2"))
        .contains("snapshot/cp-1/2", "etcd-v2-off/cp-1", "etcd-v2-off/cp-3");
    assertThat(before(plan, "control-plane/cp-2")).contains("new-etcd/cp-3/2");
  }

  @Test
  void theRuntimeAndTheKubeletShareOneDrain() {
    Plan plan = world.plan("1.36");

    assertThat(plan.steps().stream().filter(step -> step.host().equals("w-2")).map(Step::id))
        .containsSubsequence(
            "drain/w-2", "new-runc/w-2", "new-containerd/w-2", "new-kubelet/w-2", "uncordon/w-2")
        .doesNotContain("drain/w-2/2");
    assertThat(before(plan, "new-kubelet/w-2")).contains("new-containerd/w-2", "new-runc/w-2");
  }

  @Test
  void coreDnsGoesAfterTheControlPlanesWhenEveryNodeHasItsImage() {
    Plan plan = world.plan("1.36");

    assertThat(before(plan, "new-coredns/cp-1")).contains("control-plane/cp-1", "images/w-3");
    assertThat(Plans.action(plan, "images/w-3").inWords()).contains("2 images");
    assertThat(before(plan, "cordon/cp-2")).contains("new-coredns/cp-1");
  }

  @Test
  void aPatchReleaseAndKeepChangeNoneOfThem() {
    assertThat(world.has("v1.35.9").plan("1.35").steps())
        .isNotEmpty()
        .noneMatch(step -> step.action() instanceof CompanionAction);

    world.etcd.replaceAll((_, _) -> "3.5.24");
    world.wanted = new Companions(Set.of(Companion.values()), Map.of());
    Plan plan = world.plan("1.36");

    assertThat(plan.steps())
        .isNotEmpty()
        .noneMatch(step -> step.action() instanceof CompanionAction);
    assertThat(notes(plan)).contains("upstream tests no containerd older than 2.2");
  }

  @Test
  void anEtcdThatIsKeptAndTooOldForTheNewVersionIsNamedBefore() {
    world.wanted = new Companions(Set.of(Companion.ETCD), Map.of());

    assertRefused(world.plan("1.36"), "needs etcd 3.5.24 or newer, and these members are older");
  }

  @Test
  void theEtcdOfKubernetes126IsUpgradedFirstAndMayBeKept() {
    UpgradeWorld old = new UpgradeWorld("v1.26.6").has("v1.27.1").withOldCompanions();
    old.etcd.replaceAll((_, _) -> "3.5.6");

    assertThat(changes(old.plan("1.27"), Companion.ETCD))
        .containsExactly("cp-1 v3.5.35", "cp-2 v3.5.35", "cp-3 v3.5.35");

    old.wanted = new Companions(Set.of(Companion.ETCD), Map.of());
    assertThat(old.plan("1.27").steps())
        .isNotEmpty()
        .noneMatch(step -> step.action() instanceof CompanionAction);
  }

  @Test
  void whereKubeadmRunsEtcdItGetsAnImage() {
    world.cluster.endpoints = List.of();

    Plan plan = world.plan("1.36");

    assertThat(Plans.action(plan, "new-etcd/cp-2/2"))
        .isInstanceOfSatisfying(
            CompanionAction.Member.class,
            member -> assertThat(member.source()).isEqualTo("registry.k8s.io/etcd:3.6.16-0"));
    assertThat(notes(plan)).contains("etcd.local.imageTag");
  }

  @Test
  void aHostThatOnlyRunsEtcdGetsOnlyEtcd() {
    world.spec =
        Specs.of(
            """
            [kube_control_plane]
            cp-[1:3]
            [kube_node]
            w-[1:3]
            [etcd]
            cp-[1:3]
            store ip=10.200.70.99
            """);
    world.members.put("store", new MemberSetup("amd64", Optional.empty(), 1 << 30, false));
    world.alone = Optional.of(99);

    Plan plan = world.plan("1.36");

    assertThat(plan.steps().stream().filter(step -> step.host().equals("store")).map(Step::id))
        .containsExactly("programs/store", "new-etcd/store", "new-etcd/store/2");
    assertThat(Plans.action(plan, "programs/store").inWords()).doesNotContain("kube");
  }

  @Test
  void noMemberIsTouchedUnlessAllCanGoAlong() {
    world.members.put(
        "cp-3",
        new MemberSetup("amd64", Optional.of("is from the package etcd-server"), 1 << 30, false));

    Plan plan = world.plan("1.36");

    assertRefused(plan, "can't upgrade etcd on cp-3: it is from the package etcd-server");
    assertThat(plan.refusals().getFirst().next().inWords(Operator.unknown()))
        .contains("--keep etcd");
  }

  @Test
  void whatTheFolderLacksIsNamedWithTheCommandThatFetchesIt() {
    world.companions.removeIf(stored -> stored.file().companion() == Companion.CONTAINERD);

    Plan plan = world.plan("1.36");

    assertRefused(plan, "not in releases: containerd v2.3.8");
    assertThat(plan.refusals().getFirst().next().inWords(Operator.unknown()))
        .contains("kubegraft fetch 1.36 --into releases --arch amd64", "--keep containerd");
  }

  @Test
  void aDamagedArchiveIsRefused() {
    world.damaged.add("releases/etcd/linux-amd64/etcd-v3.6.16.tar.gz");

    assertRefused(world.plan("1.36"), "etcd-v3.6.16.tar.gz");
  }

  @Test
  void aContainerdOfAPackageOrBesideAnOldGlibcStaysAndTheKubeletGoesOn() {
    world.setup("w-1").containerd = new Installed("1.7.23", Optional.of("containerd.io"));
    world.setup("w-2").glibc = "2.31";
    world.companions.removeIf(stored -> stored.file().isStatic());
    world.glibc.put("releases/containerd/linux-amd64/containerd-v2.3.8.tar.gz", new Minor(2, 34));

    Plan plan = world.plan("1.36");

    assertThat(changes(plan, Companion.CONTAINERD))
        .hasSize(4)
        .noneMatch(it -> it.matches("w-[12] .*"));
    assertThat(plan.leftOut()).isEmpty();
    assertThat(notes(plan))
        .contains(
            "containerd is not upgraded on w-1: it is from the package containerd.io",
            "on w-2: v2.3.8 needs glibc 2.34, and its static archive is not in releases");
  }

  @Test
  void onlyAHostWithAnOldGlibcGetsTheStaticContainerd() {
    Plan plan = world.withOldGlibc("w-2").plan("1.36");

    assertThat(((CompanionAction) Plans.action(plan, "new-containerd/w-2")).source())
        .endsWith("/containerd-static-v2.3.8.tar.gz");
    assertThat(Plans.action(plan, "programs/w-2").inWords()).contains("containerd-static-v2.3.8");
    assertThat(((CompanionAction) Plans.action(plan, "new-containerd/w-1")).source())
        .endsWith("/containerd-v2.3.8.tar.gz");
    assertThat(notes(plan)).contains("\ncontainerd_static_binary: true\n");
  }

  private void cameFrom(CompanionFile file, Optional<String> image, boolean isRepacked) {
    world.companions.replaceAll(it ->
        it.file().equals(file)
            ? new StoredCompanion(
                file, it.architecture(), it.path(), it.sha256(), it.size(), image, isRepacked)
            : it);
  }

  private static CompanionFile image(Companion companion, String version) {
    return CompanionFile.image(companion, Version.parse(version).orElseThrow());
  }

  @Test
  void aFolderWithOnlyANewerCoreDnsThanKubeadmKnowsServesForAllElse() {
    world.companions.removeIf(it -> it.file().equals(image(Companion.COREDNS, "1.14.2")));

    Plan plan = world.plan("1.36");

    assertThat(changes(plan, Companion.CONTAINERD)).hasSize(6);
    assertThat(changes(plan, Companion.COREDNS)).isEmpty();
    assertThat(notes(plan))
        .contains(
            "kubeadm 1.36 may not know v1.14.6, and v1.14.2 is not in releases",
            "\nkubegraft fetch 1.36 --into releases --arch amd64\n",
            "coredns_version: 1.11.3");
  }

  @Test
  void aCoreDnsThatRunsAndIsNewerThanKubeadmsIsNamed() {
    world.dns =
        Optional.of(
            new Surroundings.Dns(
                List.of(UpgradeWorld.OLD_DNS.replace("1.11.3", "1.14.6")), Optional.empty()));

    assertThat(notes(world.plan("1.36")))
        .contains("CoreDNS v1.14.6 is newer than the v1.14.2 of kubeadm 1.36");
  }

  @ParameterizedTest
  @CsvSource({"v1.35.3, v1.35.4, 1.13.1", "v1.38.0, v1.38.1, 1.15.0"})
  void theCoreDnsThatKubeadmHasInstalledIsNotNamed(String from, String to, String dns) {
    UpgradeWorld patched = new UpgradeWorld(from).has(to);
    patched.dns =
        Optional.of(
            new Surroundings.Dns(
                List.of(UpgradeWorld.OLD_DNS.replace("1.11.3", dns)), Optional.empty()));

    assertThat(notes(patched.plan(to)))
        .contains("coredns_version: " + dns)
        .doesNotContain("is newer than");
  }

  @ParameterizedTest
  @CsvSource({
    "mirror.example.org/etcd:v3.6.16, registry.k8s.io/etcd:v3.6.16",
    "quay.io/coreos/etcd:v3.6.16, registry.k8s.io/etcd:3.6.16-0"
  })
  void etcdHasTheTagThatKubernetesRegistryWasSeenToHave(String fetched, String runs) {
    world.cluster.endpoints = List.of();
    CompanionFile etcd = image(Companion.ETCD, "3.6.16");
    cameFrom(etcd, Optional.of(fetched), false);

    assertThat(((CompanionAction) Plans.action(world.plan("1.36"), "new-etcd/cp-2/2")).source())
        .isEqualTo(runs);
  }

  @ParameterizedTest
  @CsvSource({
    "quay.io/coreos, v3.5.16, v3.6.16",
    "quay.io/coreos, 3.5.16-0, v3.6.16",
    "own.example.org, v3.5.16, v3.6.16",
    "own.example.org, '', 3.6.16-0"
  })
  void etcdOfAnotherRegistryHasThatOnesKindOfTag(String repository, String tag, String next) {
    world.cluster.endpoints = List.of();
    world.etcdRepository = repository;
    world.etcdTag = tag;

    assertThat(((CompanionAction) Plans.action(world.plan("1.36"), "new-etcd/cp-2/2")).source())
        .isEqualTo(repository + "/etcd:" + next);
  }

  @Test
  void noNodeGetsAKubeletThatNeedsAContainerdWhichItsGlibcDoesNotRun() {
    UpgradeWorld late = new UpgradeWorld("v1.37.2").has("v1.38.0").withOldCompanions();
    late.withOldGlibc("w-2");
    assertThat(late.plan("1.38").steps()).extracting(Step::id).contains("new-kubelet/w-2");

    late.companions.removeIf(stored -> stored.file().isStatic());
    Plan plan = late.plan("1.38");

    assertThat(plan.steps()).extracting(Step::id).doesNotContain("new-kubelet/w-2");
    assertThat(plan.toString()).contains("containerd 1.7.23 is too old");
  }

  @Test
  void aHostWhoseDiskDoesNotHoldTheImagesOfAllPassesIsNamed() {
    UpgradeWorld far = new UpgradeWorld("v1.33.1").has("v1.34.1", "v1.35.4", "v1.36.3");
    far.releases.replaceAll(release ->
        new Release(
            release.version(),
            release.architecture(),
            release.files().stream()
                .map(it -> new Release.Stored(it.file(), it.path(), it.sha256(), 90_000_000))
                .toList()));
    List.of("cp-1", "cp-3", "w-1").forEach(host -> far.setup(host).freeKib = 1_500_000);

    assertThat(notes(far.plan("1.36")))
        .containsPattern("less is free in /var/lib on cp-1\\D+cp-3\\.");
    assertThat(notes(far.plan("1.34"))).contains("kube_version").doesNotContain("less is free");
  }

  @Test
  void imagesOfAnotherRegistryAreNamedForPushing() {
    world.dns =
        Optional.of(
            new Surroundings.Dns(List.of("own.example.org/coredns:v1.11.3"), Optional.empty()));

    assertThat(world.plan("1.36").notes())
        .filteredOn(note -> note.sentence().contains("Push those"))
        .flatMap(Note::lines)
        .containsExactly("own.example.org/coredns:v1.14.2");
  }

  @Test
  void kubesprayGetsTheChecksumsOfTheMakersFilesAndNeverThatOfARepackedOne() {
    CompanionFile etcd =
        CompanionFile.programs(Companion.ETCD, Version.parse("3.6.16").orElseThrow());
    cameFrom(etcd, Optional.empty(), true);

    assertThat(notes(world.plan("1.36")).lines())
        .contains(
            "kubelet_binary_checksum: sha256:" + "ab".repeat(32),
            "kubeadm_binary_checksum: sha256:" + "ab".repeat(32),
            "kubectl_binary_checksum: sha256:" + "ab".repeat(32),
            "containerd_archive_checksum: sha256:" + "cd".repeat(32),
            "runc_binary_checksum: sha256:" + "cd".repeat(32),
            "etcd_binary_checksum: \"sha256:{{ etcd_download_url | dirname }}/SHA256SUMS\"");
  }

  @Test
  void aCoreDnsThatSomebodyElseManagesIsLeftToThem() {
    world.dns =
        Optional.of(new Surroundings.Dns(List.of(UpgradeWorld.OLD_DNS), Optional.of("Helm")));

    Plan plan = world.plan("1.36");

    assertThat(changes(plan, Companion.COREDNS)).isEmpty();
    assertThat(notes(plan)).contains("CoreDNS is not upgraded: Helm manages it");
  }

  @Test
  void aRolloutOfCoreDnsThatWasCutOffIsGoneOnWithAndKnowsItsWayBack() {
    String both = UpgradeWorld.OLD_DNS.replace("v1.11.3", "v1.14.2");
    world.dns =
        Optional.of(new Surroundings.Dns(List.of(both, UpgradeWorld.OLD_DNS), Optional.empty()));

    assertThat(Plans.action(world.plan("1.36"), "new-coredns/cp-1"))
        .isEqualTo(new CompanionAction.Dns("v1.36.3", "v1.14.2", both, UpgradeWorld.OLD_DNS));
  }

  @Test
  void theFirstUpgradeFromAMachineHasAnExpectedTimeToo() {
    world.check = Optional.of("true");
    Plan plan = world.plan("1.36");

    assertThat(PlanText.render(plan, Look.plain(), Forecasts.expected(plan, PastTimes.none())))
        .containsPattern("Time: +about \\d+ min.* if steps are as fast");
  }

  @Test
  void kubesprayIsToldWhatRunsAfterwards() {
    assertThat(notes(world.plan("1.36")))
        .contains(
            "\nkube_version: 1.36.3\n",
            "\netcd_version: 3.6.16\n",
            "\ncontainerd_version: 2.3.8\n",
            "\nrunc_version: 1.4.3\n",
            "\ncoredns_version: 1.14.2\n")
        .doesNotContain("containerd_static_binary", "--ignore-preflight-errors", "Push those");
  }

  @Test
  void kubesprayIsAlsoToldWhatAnInterruptedRunHasChanged() {
    world.etcd.replaceAll((_, _) -> "3.6.16");

    Plan plan = world.plan("1.36");

    assertThat(changes(plan, Companion.ETCD)).isEmpty();
    assertThat(notes(plan)).contains("etcd_version: 3.6.16");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "quay.io/calico/node:v3.28.1 | Calico 3.28 is not upgraded, and upstream tests it"
            + " with no Kubernetes newer than 1.30: upgrade it first, or stop at 1.30",
        "quay.io/cilium/cilium:v1.18.6@sha256:ab | Cilium 1.18 is not upgraded, and upstream tests",
        "quay.io/cilium/cilium:v1.20.1 | Cilium 1.20 is not upgraded; check whether it"
            + " supports Kubernetes 1.36",
        "docker.io/flannel/flannel:v0.28.4 | the pod network is not upgraded; check whether"
      })
  void aPodNetworkThatIsNotKnownToFitIsNamed(String image, String said) {
    world.cluster.daemonSets.add(Clusters.daemonSet("network", image));

    assertThat(notes(world.plan("1.36"))).contains(said);
  }

  @Test
  void aPodNetworkThatFitsIsNotSpokenOf() {
    world.cluster.daemonSets.add(Clusters.daemonSet("network", "quay.io/calico/node:v3.32.1"));

    assertThat(notes(world.plan("1.36"))).doesNotContain("Calico", "pod network");
  }

  @Test
  void storageDriversOldKernelsAndACaThatEndsAreNamed() {
    world.drivers.add("rbd.csi.ceph.com");
    world.kernel = "4.18.0-553.el8_10.x86_64";
    world.caEnds = Optional.of(LocalDate.of(2027, 3, 1));

    assertThat(notes(world.plan("1.36")))
        .contains("rbd.csi.ceph.com", "no kernel older than 5.4", "CA expires on 2027-03-01");
  }
}

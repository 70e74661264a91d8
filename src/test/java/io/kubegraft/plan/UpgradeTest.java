package io.kubegraft.plan;

import static io.kubegraft.plan.Plans.assertRefused;
import static io.kubegraft.plan.Plans.before;
import static io.kubegraft.plan.UpgradeWorld.pod;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.cluster.upgrade.Surroundings;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.plan.role.Grafting;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.Part;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.TurnAction;
import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.problem.Problem;
import io.kubegraft.release.Minor;
import io.kubegraft.release.Version;
import io.kubegraft.view.plan.PlanText;
import io.kubegraft.view.text.Look;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// From one version of Kubernetes to another: what is done, in which order, and what is refused.
class UpgradeTest {
  private final UpgradeWorld world = new UpgradeWorld("v1.35.4").has("v1.36.3");

  private static List<String> ids(Plan plan, Class<? extends Action> kind) {
    return plan.steps().stream()
        .filter(step -> kind.isInstance(step.action()))
        .map(Step::host)
        .toList();
  }

  @Test
  void everyHostHasWhatItNeedsBeforeTheFirstControlPlaneIsTouched() {
    Plan plan = world.plan("1.36");

    Set<String> earlier = before(plan, "control-plane/cp-2");
    assertThat(earlier).contains("release/cp-1", "programs/w-3", "images/w-3", "images/cp-2");
    assertThat(earlier)
        .allSatisfy(
            id -> assertThat(Plans.step(plan, id).disrupts()).isInstanceOf(Disruption.None.class));
  }

  @Test
  void eachMinorVersionsControlPlanesWaitForASnapshotOfEtcd() {
    Plan plan = world.has("v1.37.2").plan("1.37");

    assertThat(before(plan, "control-plane/cp-2")).contains("snapshot/cp-1", "images/cp-3");
    assertThat(Plans.step(plan, "snapshot/cp-1/2").after()).contains("images/w-3/2");
    assertThat(before(plan, "control-plane/cp-2/2")).contains("snapshot/cp-1/2");
  }

  @Test
  void theSnapshotFromBeforeAVersionStaysUntilTheNextVersionBegins() {
    world.has("v1.37.2").servers.put("cp-2", "v1.36.3");

    assertThat(world.plan("1.37").steps())
        .extracting(Step::action)
        .filteredOn(EtcdAction.Snapshot.class::isInstance)
        .extracting(action -> ((EtcdAction.Snapshot) action).keep())
        .containsExactly(1000, 5);
  }

  @Test
  void theControlPlaneThroughWhichTheClusterIsReadComesLast() {
    assertThat(ids(world.plan("1.36"), UpgradeAction.ControlPlane.class))
        .containsExactly("cp-2", "cp-3", "cp-1");
  }

  @Test
  void noKubeletIsTouchedBeforeEveryApiServerIsNew() {
    Plan plan = world.plan("1.36");

    for (String host : ids(plan, UpgradeAction.Kubelet.class)) {
      assertThat(before(plan, "new-kubelet/" + host))
          .contains("control-plane/cp-1", "control-plane/cp-2", "control-plane/cp-3");
    }
  }

  @Test
  void aPatchReleaseDrainsNobody() {
    world.has("v1.35.9");

    Plan plan = world.plan("1.35");

    assertThat(ids(plan, UpgradeAction.Kubelet.class)).hasSize(6);
    assertThat(ids(plan, TurnAction.Drain.class)).isEmpty();
  }

  @Test
  void aNodeThatSomebodyHasCordonedStaysCordoned() {
    world.cordoned.add("w-2");

    Plan plan = world.plan("1.36");

    assertThat(ids(plan, UpgradeAction.Kubelet.class)).contains("w-2");
    assertThat(ids(plan, TurnAction.Uncordon.class)).doesNotContain("w-2");
  }

  @Test
  void oneWorkerGoesFirstThenTwoAndNeverMoreThanMayBeAway() {
    world.atOnce = 2;

    Plan plan = world.plan("1.36");

    assertThat(before(plan, "cordon/w-2")).contains("uncordon/w-1");
    assertThat(before(plan, "cordon/w-3")).contains("uncordon/w-1").doesNotContain("cordon/w-2");
    assertThat(before(plan, "cordon/cp-3")).contains("uncordon/cp-2");
    assertThat(PlanText.render(plan, Look.plain(), Optional.empty())).contains("workers in waves");
  }

  @Test
  void theOperatorsOwnCheckComesBeforeAnotherNodeIsTouched() {
    world.check = Optional.of("./smoke-test");

    Plan plan = world.plan("1.36");

    assertThat(before(plan, "cordon/cp-2")).contains("check/cp-2");
    assertThat(before(plan, "cordon/w-2")).contains("check/w-1", "check/cp-2/2");
    assertThat(Plans.action(plan, "check/w-1").inWords())
        .isEqualTo("run locally: ./smoke-test v1.36.3 w-1");
  }

  @Test
  void aLimitKeepsKubeletsBackButNoControlPlane() {
    world.limit = Optional.of(Set.of("w-2"));
    assertRefused(world.plan("1.36"), "--limit excludes cp-1, cp-2, cp-3");

    world.limit = Optional.of(Set.copyOf(UpgradeWorld.CONTROL_PLANES));
    Plan plan = world.plan("1.36");
    assertThat(ids(plan, UpgradeAction.Kubelet.class)).containsExactly("cp-2", "cp-3", "cp-1");
    for (String host : UpgradeWorld.CONTROL_PLANES) {
      world.servers.put(host, "v1.36.3");
      world.kubelets.put(host, "v1.36.3");
    }
    world.config = "v1.36.3";
    world.kubeProxy = Optional.of("v1.36.3");

    world.limit = Optional.of(Set.of("w-2"));
    assertThat(ids(world.plan("1.36"), UpgradeAction.Kubelet.class)).containsExactly("w-2");
  }

  @Test
  void whoIsOutsideTheLimitIsNoFailureWhateverKeepsItBack() {
    world.limit = Optional.of(Set.copyOf(UpgradeWorld.CONTROL_PLANES));
    world.setup("w-1").cgroup = 1;

    assertThat(world.plan("1.36").leftOut()).isEmpty();
  }

  @Test
  void whatTheLastRunHasLeftCordonedIsToldAndServesFirst() {
    world.servers.replaceAll((_, _) -> "v1.36.3");
    world.config = "v1.36.3";
    world.kubeProxy = Optional.of("v1.36.3");
    world.kubelets.put("w-1", "v1.36.3");
    world.cordoned.add("w-1");
    world.marked.add("w-1");

    Plan plan = world.plan("1.36");

    assertThat(plan.parts().keySet().stream().map(Part::title))
        .containsExactly(
            "Finish and verify", "Binaries and images of v1.36.3", "Kubelets to v1.36.3");
    assertThat(before(plan, "cordon/w-2")).contains("uncordon/w-1");
  }

  @Test
  void theNextVersionWaitsForEveryNodeOfTheLastOne() {
    UpgradeWorld longer =
        new UpgradeWorld("v1.32.1").has("v1.33.1", "v1.34.1", "v1.35.1", "v1.36.1");

    Plan plan = longer.plan("1.36");

    assertThat(Plans.step(plan, "release/cp-1/4").after())
        .contains("uncordon/w-1", "uncordon/w-2", "uncordon/w-3");
  }

  @Test
  void whereThisVersionRunsThereIsNothingToDo() {
    assertThat(new UpgradeWorld("v1.36.3").has("v1.36.3").plan("1.36").nothingToDo()).isTrue();
  }

  @Test
  void aReleaseThatIsMissingOnTheWayIsNamedWithTheCommandThatFetchesIt() {
    Plan plan = world.plan("1.38");

    assertRefused(plan, "1.37, 1.38");
    assertThat(plan.refusals().getFirst().next().inWords(Operator.unknown()))
        .startsWith("kubegraft fetch 1.37 1.38 --into releases --arch amd64");
  }

  @Test
  void aReleaseThatAControlPlaneRunsCanBeTakenFromThere() {
    UpgradeWorld behind = new UpgradeWorld("v1.36.3");
    behind.kubelets.put("w-1", "v1.35.4");

    assertThat(behind.plan("1.36").refusals().getFirst().next().inWords(Operator.unknown()))
        .contains("kubegraft fetch 1.36.3 --into releases --from-node cp-");
    for (String other : List.of("1.36.4", "1.37")) {
      assertThat(behind.plan(other).refusals().getFirst().next().inWords(Operator.unknown()))
          .doesNotContain("--from-node");
    }
  }

  @Test
  void thereIsNoWayBackToAnotherMinorVersion() {
    assertRefused(world.has("v1.34.2").plan("1.34"), "can't be downgraded");
  }

  /// Its API server is new, and the rest of it old.
  @Test
  void aControlPlaneThatWasCutOffInTheMiddleIsGoneOnWithAndNeverTakenBack() {
    world.mixed.put("cp-2", Set.of("v1.35.4", "v1.36.3"));
    world.has("v1.35.9");

    assertRefused(world.plan("1.35"), "can't be downgraded");
    assertThat(ids(world.plan("1.36"), UpgradeAction.ControlPlane.class))
        .containsExactly("cp-2", "cp-3", "cp-1");
  }

  @Test
  void aPatchThatIsOlderThanWhatRunsIsNotTaken() {
    assertRefused(new UpgradeWorld("v1.36.5").has("v1.36.3", "v1.37.1").plan("1.36"), "1.36");
  }

  @Test
  void aNewerKubeletThatRefusesTheSettingsOfAHostIsToldBeforeAnythingIsCopied() {
    world.refused.put(
        Version.parse("v1.36.3").orElseThrow(),
        Map.of("w-2", List.of("unknown flag: --register-schedulable")));

    Plan plan = world.plan("1.36");

    assertThat(plan.leftOut())
        .singleElement()
        .satisfies(left -> {
          assertThat(left.host()).isEqualTo("w-2");
          assertThat(left.what()).contains("--register-schedulable", "v1.36.3");
        });
    assertThat(plan.steps()).isEmpty();
  }

  @Test
  void onCgroupVersion1AKubeletStaysBehindUnlessItIsToldToRunThere() {
    world.setup("w-1").cgroup = 1;
    world.setup("w-2").cgroup = 1;
    world.setup("w-2").acceptsCgroup1 = true;

    assertThat(world.plan("1.36").leftOut())
        .singleElement()
        .satisfies(left -> {
          assertThat(left.what()).contains("cgroup v1");
          assertThat(left.next().inWords(Operator.unknown()))
              .contains("failCgroupV1: false")
              .contains("/etc/kubernetes/kubelet-config.yaml && systemctl restart kubelet");
        });
  }

  @Test
  void kubeadmWouldTakeFromAControlPlanesKubeletWhatLetsItRunOnCgroupVersion1() {
    UpgradeWorld.Setup setup = world.setup("cp-2");
    setup.config = "/var/lib/kubelet/config.yaml";
    setup.cgroup = 1;
    setup.acceptsCgroup1 = true;

    assertRefused(world.plan("1.36"), "ConfigMap kubelet-config, which does not allow it");
    world.sharedAcceptsCgroup1 = true;
    assertThat(world.plan("1.36").refusals()).isEmpty();
  }

  @Test
  void aKubeletOfAPackageIsReplacedAndThePlanSaysWhatThatMeans() {
    world.setup("w-1").owner = Optional.of("kubelet");

    Plan plan = world.plan("1.36");

    assertThat(ids(plan, UpgradeAction.Kubelet.class)).contains("w-1");
    assertThat(plan.notes())
        .anySatisfy(
            note -> assertThat(note.text()).startsWith("the kubelet on w-1 is from a package"));
  }

  @Test
  void aSecondKubeadmIsNamed() {
    world.setup("w-1").otherKubeadms = List.of("/usr/bin/kubeadm");

    assertThat(world.plan("1.36").notes())
        .anySatisfy(note -> assertThat(note.text()).endsWith("first: w-1:/usr/bin/kubeadm"));
  }

  @Test
  void aKubeletThatTheHostCouldNotLoadStaysBehind() {
    world.setup("w-1").glibc = "2.28";
    world.glibc.put("releases/v1.36.3/linux-amd64/kubelet", new Minor(2, 34));

    assertThat(world.plan("1.36").leftOut())
        .singleElement()
        .satisfies(
            left -> assertThat(left.what()).contains("needs glibc 2.34, and the host has 2.28"));
  }

  @Test
  void thePauseFlagGoesWithTheFirstKubeletThatDoesNotKnowIt() {
    UpgradeWorld old = new UpgradeWorld("v1.31.1").has("v1.32.1", "v1.33.1", "v1.34.1", "v1.35.1");
    old.setup("w-1").obsoleteFlagsIn = List.of("/var/lib/kubelet/kubeadm-flags.env");
    old.setup("w-1").arguments = List.of("--pod-infra-container-image=pause:3.10");

    Plan plan = old.plan("1.35");

    assertThat(Plans.action(plan, "new-kubelet/w-1").inWords()).startsWith("restart the kubelet");
    assertThat(Plans.action(plan, "new-kubelet/w-1/2").inWords())
        .startsWith("remove --pod-infra-container-image from /var/lib/kubelet/kubeadm-flags.env");
  }

  @Test
  void objectsThatOnlyAnAlphaApiServesAreNamedBeforeAnotherMinorVersion() {
    world.alpha.add(new Surroundings.StoredAlpha("scheduling.k8s.io/v1alpha2", "podgroups"));

    assertRefused(world.plan("1.36"), "podgroups of the alpha API scheduling.k8s.io/v1alpha2");
    assertThat(world.has("v1.35.9").plan("1.35").refusals()).isEmpty();
    world.acceptedApis.add("scheduling.k8s.io/v1alpha2");
    assertThat(world.plan("1.36").refusals()).isEmpty();
  }

  @Test
  void aWorkloadThatKubeadmTakesForAMemberIsNamedIfKubeadmIsToRun() {
    world.falseMembers.add("shop-etcd-0");

    assertRefused(world.plan("1.36"), "are not members: shop-etcd-0");
    assertThat(world.has("v1.35.4").plan("1.35.4").refusals()).isEmpty();
  }

  @Test
  void aFullDiskIsToldBefore() {
    world.setup("w-1").freeKib = 100_000;

    assertThat(world.plan("1.36").leftOut())
        .singleElement()
        .satisfies(left -> assertThat(left.code()).isEqualTo(Code.HOST_DISK));
  }

  /// etcd may be on the same disk.
  @Test
  void nothingIsSentToAControlPlaneWhoseDiskIsFull() {
    world.setup("cp-3").freeKib = 100_000;

    assertRefused(world.plan("1.36"), "less than 1024 MB are free in /var/lib on cp-3");
  }

  @Test
  void anUnfinishedJoinLeadsToApplyAndNotToTheSameUpgradeAgain() {
    world.setup("w-3").taints = List.of(Grafting.TAINT);

    Next next = world.plan("1.36").refusals().getFirst().next();

    for (String asked : List.of("upgrade --to 1.36", "upgrade --to 1.36 --stage")) {
      assertThat(
              next.inWords(new Operator(Map.of(), Optional.empty(), "", Optional.of("w-1"), asked)))
          .isEqualTo("kubegraft plan   # shows how apply finishes it");
    }
  }

  @Test
  void aKubeletThatDeletesImagesForWantOfRoomIsSentNone() {
    world.setup("cp-3").taints = List.of("node.kubernetes.io/disk-pressure:NoSchedule");

    assertRefused(world.plan("1.36"), "the kubelet on cp-3 finds too little free disk space");
  }

  @Test
  void aNodeThatCannotGoAlongSetsALimitForAllOthers() {
    world.cluster.node("w-3", 26, Map.of(), List.of(), new Health.Unhealthy("NotReady"));
    world.has("v1.37.1", "v1.38.1", "v1.39.1");

    assertThat(world.plan("1.38").refusals()).isEmpty();
    assertRefused(world.plan("1.39"), "w-3 (v1.35.4) would stay behind");
  }

  @Test
  void whatKeepsANodeBackIsShownWhereItStopsAllOthers() {
    world.has("v1.37.1", "v1.38.1", "v1.39.1");
    world.pods.add(pod("alone", "w-1", Optional.empty(), 1));

    Plan plan = world.plan("1.39");

    assertRefused(plan, "w-1 (v1.35.4) would stay behind");
    assertThat(plan.leftOut())
        .singleElement()
        .satisfies(left -> assertThat(left.what()).contains("--force"));
  }

  /// It could not take the image, and all would wait for it.
  @Test
  void whoIsNotReadyIsSentNothingAndNamed() {
    world.plan("1.36");
    world.cluster.node(
        "w-3", 26, Map.of(), List.of(), new Health.Unhealthy("NotReady: no runtime"));

    Plan plan = world.plan("1.36");

    assertThat(plan.steps()).noneMatch(step -> step.host().equals("w-3"));
    assertThat(plan.notes())
        .anySatisfy(note -> assertThat(note.text()).startsWith("w-3 is not Ready"));
  }

  @Test
  void aControlPlaneThatCannotBeReachedStopsAll() {
    world.silent.put(
        "cp-3", new Problem(Code.SSH_UNREACHABLE, "cp-3: no route", Next.here("ssh cp-3")));

    assertThat(world.plan("1.36").refusals())
        .singleElement()
        .satisfies(it -> assertThat(it.what()).isEqualTo("cp-3: no route"));
  }

  @Test
  void podsWithoutAControllerKeepTheirNodeBackUnlessTheyMayGo() {
    world.pods.add(pod("alone", "w-1", Optional.empty(), 1));

    assertThat(world.plan("1.36").leftOut())
        .singleElement()
        .satisfies(left -> assertThat(left.what()).contains("default/alone", "--force"));
  }

  @Test
  void podsForWhichTheOthersHaveNoRoomAreNamedBefore() {
    for (String node : world.kubelets.keySet()) {
      world.pods.add(
          pod("big-" + node, node, Optional.of(new PodInfo.Owner("StatefulSet", "big")), 6));
    }

    assertRefused(world.plan("1.36"), "while w-1 is drained, the other nodes have no capacity for");
    world.pending = true;
    assertThat(world.plan("1.36").refusals()).isEmpty();
  }

  @Test
  void aNodeThatAKilledRunLeftCordonedHasRoomForTheNextOnesPods() {
    for (String node : world.kubelets.keySet()) {
      if (!node.equals("w-1")) {
        world.pods.add(
            pod("big-" + node, node, Optional.of(new PodInfo.Owner("StatefulSet", "big")), 6));
      }
    }
    world.cordoned.add("w-1");
    assertRefused(world.plan("1.36"), "the other nodes have no capacity for");

    world.marked.add("w-1");

    assertThat(world.plan("1.36").refusals()).isEmpty();
  }

  @Test
  void theKubeadmThatWouldReplaceCoreDnsNeverUpgradesAControlPlane() {
    UpgradeWorld old = new UpgradeWorld("v1.30.14").has("v1.31.4");
    assertRefused(old.plan("1.31"), "not in releases: 1.32");

    Plan plan = old.has("v1.32.3").plan("1.31");

    assertThat(Plans.action(plan, "control-plane/cp-2").inWords())
        .endsWith("v1.31.4 (kubeadm-v1.32.3 upgrade apply)");
    assertThat(Plans.action(plan, "programs/cp-2").inWords()).contains("kubeadm-v1.32.3, kubeadm,");
    assertThat(Plans.action(plan, "programs/w-1").inWords()).doesNotContain("v1.32");
  }

  @Test
  void aClusterThatIsTooOldIsToldHowFarItMustComeFirst() {
    assertRefused(
        new UpgradeWorld("v1.25.9").has("v1.26.3").plan("1.26"), "upgrades clusters from 1.26 on");
  }

  @Test
  void aNewVersionInKubeadmConfigAloneIsNoUpgrade() {
    world.config = "v1.36.3";
    world.kubeProxy = Optional.empty();

    assertThat(Plans.action(world.plan("1.36"), "control-plane/cp-2").inWords())
        .endsWith("upgrade apply)");
  }

  @Test
  void theRuntimeFlagOfKubespray222GoesWithTheFirstNewKubelet() {
    UpgradeWorld old = new UpgradeWorld("v1.26.6").has("v1.27.1");
    old.setup("w-1").obsoleteFlagsIn = List.of("/etc/kubernetes/kubelet.env");
    old.setup("w-1").arguments = List.of("--container-runtime=remote");

    assertThat(Plans.action(old.plan("1.27"), "new-kubelet/w-1").inWords())
        .startsWith("remove --container-runtime=remote from /etc/kubernetes/kubelet.env");
  }
}

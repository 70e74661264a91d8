package io.kubegraft.plan;

import static io.kubegraft.plan.Plans.assertRefused;
import static io.kubegraft.plan.Plans.before;
import static io.kubegraft.plan.UpgradeWorld.pod;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.cluster.value.Resources;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.Eviction;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.TurnAction;
import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.plan.upgrade.WantedVersion;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.problem.Problem;
import io.kubegraft.release.Version;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Where an upgrade can be stopped, what does not begin, and how it goes on another day.
class UpgradeStopsTest {
  private final UpgradeWorld world = new UpgradeWorld("v1.35.4").has("v1.36.3");

  private static UpgradeWorld threePasses() {
    return new UpgradeWorld("v1.32.1").has("v1.33.1", "v1.34.1", "v1.35.1").withOldCompanions();
  }

  private static List<Step> of(Plan plan, String kind) {
    return plan.steps().stream().filter(step -> step.action().kind().equals(kind)).toList();
  }

  private static List<String> versions(Plan plan, String kind) {
    return of(plan, kind).stream()
        .map(step ->
            (step.action() instanceof TurnAction turn
                ? turn.targetVersion().orElse("")
                : ((UpgradeAction) step.action()).version()))
        .toList();
  }

  private static List<String> notes(Plan plan) {
    return plan.notes().stream().map(Note::text).toList();
  }

  /// Steps of that kind part the plan: every other step is before one, or waits for it.
  private static void assertNothingRunsBeside(Plan plan, String kind) {
    for (Step stop : of(plan, kind)) {
      Set<String> earlier = before(plan, stop.id());
      assertThat(plan.steps())
          .filteredOn(step -> !step.equals(stop) && !earlier.contains(step.id()))
          .allSatisfy(step -> assertThat(before(plan, step.id())).contains(stop.id()));
    }
  }

  private void controlPlanesAreAt(String version) {
    world.servers.replaceAll((_, _) -> version);
    world.config = version;
    world.kubeProxy = Optional.of(version);
  }

  @Test
  void theCheckComesFirstOfAllAndAfterEveryPassWithTheVersionThatRunsThen() {
    UpgradeWorld longer = threePasses();
    longer.check = Optional.of("./smoke-test");

    Plan plan = longer.plan("1.35");

    assertThat(plan.steps().getFirst().action().inWords())
        .isEqualTo("run locally: ./smoke-test v1.32.1");
    assertThat(versions(plan, "check")).startsWith("v1.32.1", "v1.33.1", "v1.34.1", "v1.35.1");
    assertNothingRunsBeside(plan, "check");
    assertThat(plan.parts().values().stream().flatMap(List::stream))
        .as("it is shown where it runs")
        .containsExactlyElementsOf(plan.steps());
  }

  @Test
  void aNodeThatWasLeftCordonedServesBeforeTheCheckCanMissIt() {
    controlPlanesAreAt("v1.36.3");
    world.kubelets.put("w-1", "v1.36.3");
    world.cordoned.add("w-1");
    world.marked.add("w-1");
    world.check = Optional.of("./smoke-test");

    assertThat(world.plan("1.36").steps())
        .extracting(step -> step.action().kind())
        .startsWith("uncordon", "check", "release");
  }

  @Test
  void aPauseStandsBetweenAnyTwoPasses() {
    UpgradeWorld longer = threePasses();
    longer.pause = true;

    Plan plan = longer.plan("1.35");

    assertThat(versions(plan, "pause")).containsExactly("v1.34.1", "v1.35.1");
    assertNothingRunsBeside(plan, "pause");
  }

  @Test
  void aPauseThatWillNeverComeIsTold() {
    world.pause = true;

    assertThat(notes(world.plan("1.36")))
        .anyMatch(note -> note.startsWith("--pause prompts between"));
  }

  @Test
  void theRolloutOfKubeProxyEndsBeforeTheNextPassAndBeforeACheck() {
    UpgradeWorld longer = threePasses();
    Plan plan = longer.plan("1.35");
    assertThat(versions(plan, "rollout")).containsExactly("v1.33.1", "v1.34.1");
    assertNothingRunsBeside(plan, "rollout");

    longer.check = Optional.of("./smoke-test");
    assertThat(versions(longer.plan("1.35"), "rollout")).endsWith("v1.35.1");

    longer.kubeProxy = Optional.empty();
    assertThat(of(longer.plan("1.35"), "rollout")).isEmpty();
  }

  @Test
  void controlPlanesWaitForEveryReadyNodeWhateverKeepsItBack() {
    world.pods.add(pod("alone", "w-1", Optional.empty(), 1));
    world.setup("w-2").cgroup = 1;
    world.silent.put("w-3", new Problem(Code.SSH_UNREACHABLE, "no route", Next.none()));

    Plan plan = world.plan("1.36");

    assertRefused(plan, "the kubelet on w-1, w-2, w-3 could not follow");
    assertThat(plan.leftOut()).hasSize(3);
    assertThat(plan.refusals().getFirst().next().inWords(Operator.unknown()))
        .contains("--limit 'all,!w-1,!w-2,!w-3'");
  }

  @Test
  void aPodWithAnEmptyDirKeepsControlPlanesBackUntilItsDataMayGo() {
    world.pods.add(
        new PodInfo(
            "default",
            "web",
            "web",
            "w-1",
            Optional.of(new PodInfo.Owner("ReplicaSet", "web-1")),
            false,
            false,
            List.of(),
            List.of("cache"),
            new Resources(10, 1, 1),
            Set.of(),
            Map.of(),
            Set.of(),
            List.of()));

    Plan plan = world.plan("1.36");

    assertRefused(plan, "the kubelet on w-1 could not follow");
    assertThat(plan.leftOut().getFirst().next().inWords(Operator.unknown()))
        .contains("--delete-emptydir-data");

    world.eviction = new Eviction(false, true, 300);
    assertThat(world.plan("1.36").refusals()).isEmpty();
  }

  @Test
  void aLimitAcceptsThatAWorkerStaysBehindAndThePlanSaysWhyItWould() {
    world.setup("w-2").cgroup = 1;
    world.limit = Optional.of(Set.copyOf(UpgradeWorld.CONTROL_PLANES));

    Plan plan = world.plan("1.36");

    assertThat(plan.refusals()).isEmpty();
    assertThat(notes(plan))
        .anySatisfy(
            note -> assertThat(note).contains("w-2 currently could not follow", "cgroup v1"));
  }

  @Test
  void noLimitIsAdvisedThatWouldLeaveAControlPlaneOut() {
    world.pods.add(pod("alone", "cp-2", Optional.empty(), 1));

    assertThat(world.plan("1.36").refusals())
        .singleElement()
        .satisfies(it -> assertThat(it.next().inWords(Operator.unknown())).doesNotContain("limit"));
  }

  @Test
  void aNodeThatIsNotReadyKeepsNoControlPlaneBack() {
    world.cluster.node("w-3", 26, Map.of(), List.of(), new Health.Unhealthy("NotReady"));

    assertThat(of(world.plan("1.36"), "control-plane")).hasSize(3);
  }

  @Test
  void whereNoControlPlaneGoesFurtherThanOneHasGoneTheOtherNodesGoOn() {
    world.setup("w-2").freeKib = 1;
    assertThat(of(world.has("v1.35.9").plan("1.35"), "new-kubelet")).hasSize(5);

    world.servers.put("cp-2", "v1.36.3");
    assertThat(of(world.plan("1.36"), "new-kubelet")).hasSize(5);
  }

  @Test
  void aMinorVersionMeansWhatTheControlPlanesHaveUntilEveryNodeHasIt() {
    controlPlanesAreAt("v1.36.3");
    world.has("v1.36.4").limit = Optional.of(Set.of("w-2"));

    Plan plan = world.plan("1.36");

    assertThat(versions(plan, "new-kubelet")).containsExactly("v1.36.3");
    assertThat(notes(plan)).anyMatch(note -> note.startsWith("--to 1.36 means 1.36.3"));

    world.limit = Optional.empty();
    assertThat(versions(world.plan("1.36.4"), "control-plane")).containsOnly("v1.36.4");
    world.kubelets.replaceAll((_, _) -> "v1.36.3");
    assertThat(versions(world.plan("1.36"), "control-plane")).containsOnly("v1.36.4");
  }

  @Test
  void aVersionOnTheWayIsFinishedWithThePatchReleaseWithWhichItBegan() {
    world.has("v1.36.4", "v1.37.1").servers.put("cp-2", "v1.36.3");

    assertThat(versions(world.plan("1.37"), "control-plane"))
        .containsExactly("v1.36.3", "v1.36.3", "v1.37.1", "v1.37.1", "v1.37.1");
  }

  @Test
  void anotherMachineFetchesTheReleasesWithWhichTheUpgradeBegan() {
    world.releases.clear();
    world.has("v1.36.4").servers.put("cp-2", "v1.36.3");
    assertRefused(world.plan("1.36"), "not in releases: 1.36.3");

    world.releases.clear();
    assertRefused(world.plan("1.37"), "not in releases: 1.36.3, 1.37");
  }

  @Test
  void aPatchReleaseIsTakenBackWhereAnOlderOneIsNamed() {
    Plan plan = world.has("v1.35.2").plan("1.35.2");

    assertThat(versions(plan, "control-plane")).hasSize(3).containsOnly("v1.35.2");
    assertThat(versions(plan, "new-kubelet")).hasSize(6).containsOnly("v1.35.2");
    assertThat(of(plan, "drain")).isEmpty();
    assertThat(Plans.action(plan, "programs/w-1").inWords()).contains("kubelet");
    assertThat(notes(plan)).contains("the cluster is downgraded from v1.35.4 to v1.35.2");
  }

  @Test
  void aMirrorThatIsOutOfDateTakesNothingBack() {
    WantedVersion found =
        WantedVersion.parse("1.35").orElseThrow().meaning(Version.parse("1.35.2").orElseThrow());

    assertRefused(
        world.has("v1.35.2").plan(found), "the newest 1.35 on the download site is older");
  }

  @Test
  void theWayBackGoesOnWithTheKubeletsThatAreLeft() {
    controlPlanesAreAt("v1.35.2");
    world.kubelets.put("w-1", "v1.35.2");
    world.has("v1.35.2").silent.put("w-2", new Problem(Code.SSH_UNREACHABLE, "off", Next.none()));

    Plan plan = world.plan("1.35.2");

    assertThat(of(plan, "new-kubelet"))
        .extracting(Step::host)
        .containsExactly("cp-2", "cp-3", "cp-1", "w-3");
    assertThat(plan.leftOut()).hasSize(1);
    assertThat(world.plan("1.35").steps()).as("not unasked").isEmpty();
  }

  @Test
  void everySnapshotNamesItsUpgradeTheSameOnEveryDay() {
    UpgradeWorld longer = threePasses();
    List<Step> first = of(longer.plan("1.35"), "snapshot");
    List<Step> later = of(longer.has("v1.35.2").plan("1.35"), "snapshot");

    assertThat(Stream.concat(first.stream(), later.stream()))
        .extracting(step -> ((EtcdAction.Snapshot) step.action()).upgrade())
        .hasSize(10)
        .containsOnly(Optional.of("1.35"));
  }

  @Test
  void theSnapshotFromBeforeAVersionOfEtcdStaysWhileSomeMembersHaveIt() {
    UpgradeWorld longer = threePasses();
    longer.etcd.put("cp-1", "3.5.35");

    assertThat(of(longer.plan("1.33"), "snapshot").getFirst().why())
        .endsWith("no older snapshot is deleted");
  }
}

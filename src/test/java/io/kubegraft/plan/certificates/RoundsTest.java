package io.kubegraft.plan.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.certificates.CaChange;
import io.kubegraft.cluster.certificates.HostTrust;
import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.cluster.certificates.Rotation.Stage;
import io.kubegraft.cluster.rolling.ApiPods;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.cluster.value.Resources;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.Clusters;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.Plans;
import io.kubegraft.plan.Specs;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Eviction;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.TrustAction;
import io.kubegraft.problem.Operator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// The rules of a rotation. That nobody is ever locked out, whoever is killed, is `ModelTest`'s.
class RoundsTest {

  private static final String ONE = "k8s-node1";
  private static final String TWO = "k8s-node2";
  private static final String WORKER = "k8s-node4";
  private static final Eviction EVICTION = new Eviction(false, false, 300);

  private ClusterSpec spec = Specs.example("4-add-etcd.ini");
  private ClusterState state = cluster("v1.35.4").state();
  private Keyring keyring = of(Rotated.CA, "key");

  private static Clusters cluster(String version) {
    Clusters cluster = new Clusters().node("k8s-node6", 16, Map.of(), List.of());
    cluster.version = version;
    return cluster;
  }

  private static Keyring of(Rotated what, String name) {
    Keyring keyring = new Keyring(what, name);
    IntStream.rangeClosed(1, 6).forEach(n -> keyring.add("k8s-node" + n, true, n < 4, n < 4));
    return keyring;
  }

  /// @param options `back`, `finish`, and hosts to do without
  private Plan plan(String... options) {
    List<String> all = List.of(options);
    return Rounds.plan(
        spec,
        keyring.found(state),
        new RotationRequest(
            keyring.what,
            all.contains("back"),
            all.contains("finish"),
            all.stream()
                .filter(it -> !it.matches("back|finish|old-pods"))
                .collect(Collectors.toSet()),
            EVICTION,
            all.contains("old-pods")));
  }

  private Plan run(String... options) {
    Plan plan = plan(options);
    assertThat(plan.refusals()).isEmpty();
    for (Step step : plan.steps()) {
      for (Runnable change : keyring.changes(step.host(), (TrustAction) step.action())) {
        change.run();
        keyring.assertAllWorks();
      }
    }
    return plan;
  }

  private static String refusal(Plan plan) {
    assertThat(plan.steps()).isEmpty();
    return plan.refusals().stream()
        .map(it -> it.what() + "\n" + it.next().inWords(Operator.unknown()))
        .collect(Collectors.joining());
  }

  private static List<String> turns(Plan plan) {
    return plan.steps().stream()
        .flatMap(step ->
            step.action() instanceof TrustAction.Turn turn
                ? Stream.of(turn.stage().id() + " " + step.host())
                : Stream.empty())
        .toList();
  }

  @ParameterizedTest
  @EnumSource
  void itStopsBeforeTheLastRoundUntilTheOperatorSaysSo(Rotated what) {
    keyring = of(what, "key");

    assertThat(turns(run())).noneMatch(it -> it.matches("(serve|drop) .*"));
    assertThat(keyring.on(ONE).loaded).hasSize(2);
    assertThat(keyring.on(ONE).server).isEqualTo("old");
    assertThat(plan().steps()).isEmpty();

    run("finish");
    keyring.assertOnly("new");
    assertThat(plan("finish").nothingToDo()).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void untilThenThereIsAWayBack(Rotated what) {
    keyring = of(what, "key");
    run();

    assertThat(refusal(plan("back", "finish"))).contains("may be in use");
    run("back");
    run("finish");

    keyring.assertOnly("old");
    assertThat(refusal(plan("back"))).contains("rollback");
  }

  @Test
  void inTheLastRoundThereIsNone() {
    run();
    keyring.rotations.replaceAll(it -> it.at(Stage.SERVE, List.of()));

    assertThat(refusal(plan("back"))).contains("round 3 has started", "certs rotate ca --finish");
    assertThat(turns(plan())).contains("drop " + ONE);
  }

  @Test
  void nothingIsDroppedByTheRunThatHasJustReplacedIt() {
    run();
    keyring.on(TWO).client = "old";

    assertThat(refusal(plan("finish"))).contains("round 2 is not finished");
    assertThat(turns(run())).containsExactly("use " + TWO);
  }

  @Test
  void aWorkerThatHasRenewedByTheOldCaMeanwhileGetsAnotherCertificate() {
    run();
    keyring.on(WORKER).client = "old";

    assertThat(turns(run("finish"))).startsWith("use " + WORKER);
  }

  @Test
  void noRoundEndsWithoutAWorkerThatIsOff() {
    keyring.off.add(WORKER);

    Plan plan = run();

    assertThat(turns(plan)).hasSize(5).allMatch(it -> it.startsWith("trust "));
    assertThat(plan.leftOut()).singleElement().matches(it -> it.host().equals(WORKER));
  }

  @Test
  void unlessTheOperatorSaysSoAndThenItIsMendedLater() {
    keyring.off.add(WORKER);
    run(WORKER);
    run("finish", WORKER);
    assertThat(keyring.rotations)
        .singleElement()
        .matches(it -> !it.isUnderWay() && it.absent().equals(List.of(WORKER)));
    assertThat(plan().leftOut()).hasSize(1);

    keyring.off.clear();
    Plan plan = run();

    assertThat(turns(plan)).containsExactly("use " + WORKER, "drop " + WORKER);
    assertThat(plan.steps()).anyMatch(step -> step.action() instanceof TrustAction.RestartPods);
    keyring.assertOnly("new");
  }

  @Test
  void norNeedItWaitForOneThatAnswersAndIsBroken() {
    assertThat(turns(run(WORKER))).hasSize(10).noneMatch(it -> it.endsWith(WORKER));
  }

  @Test
  void aKeysFileThatWasPutBackIsWrittenAgainWhateverTheMarksSay() {
    keyring = of(Rotated.ENCRYPTION_KEY, "key");
    run();
    keyring.on(TWO).file = List.of("key=old");

    assertThat(refusal(plan("finish"))).contains("round 2 is not finished");
    assertThat(turns(plan())).containsExactly("trust " + TWO, "use " + TWO);
  }

  @ParameterizedTest
  @EnumSource
  void aRotationThatASnapshotBringsBackIsOnlyEnded(Rotated what) {
    keyring = of(what, "key");
    run();
    Rotation saved = keyring.rotations.getFirst();
    run("finish");
    keyring.rotations.add(saved);

    assertThat(run("finish").steps()).hasSize(1);
    keyring.assertOnly("new");
  }

  @Test
  void noControlPlaneCanBeDoneWithout() {
    assertThat(refusal(plan(TWO))).contains("--without takes workers");
    keyring.off.add(TWO);

    assertThat(refusal(plan())).contains("remove --offline " + TWO);
  }

  @Test
  void aNodeThatTheInventoryLacksIsNotLockedOutUnasked() {
    state = cluster("v1.35.4").node("stranger", 99, Map.of(), List.of()).state();

    assertThat(refusal(plan())).contains("would be locked out: stranger");
    assertThat(plan("stranger").steps()).isNotEmpty();
  }

  @Test
  void whilePodsHaveTheirTokensFromSecretsNoneIsRestarted() {
    state = cluster("v1.23.9").state();

    assertThat(refusal(plan())).contains("needs Kubernetes 1.24");
  }

  @Test
  void oneGoesAtATime() {
    keyring.rotations.add(Rotation.begun(Rotated.ETCD_CA, "1"));

    assertThat(refusal(plan())).contains("certs rotate etcd-ca");
  }

  @Test
  void aWorkerThatSaysItHasTheKeyGetsNone() {
    keyring = of(Rotated.FRONT_PROXY_CA, "key");
    keyring.on(WORKER).plane = true;

    assertThat(plan().steps()).isNotEmpty().noneMatch(step -> step.host().equals(WORKER));
  }

  @ParameterizedTest
  @EnumSource(names = {"CA", "SERVICE_ACCOUNT_KEY"})
  void aWorkerWhoseNodeWasDeletedIsNotRegisteredAgain(Rotated what) {
    keyring = of(what, "key");
    Clusters cluster = cluster("v1.35.4");
    cluster.nodes.remove(WORKER);
    state = cluster.state();

    assertThat(refusal(plan())).contains("were deleted", WORKER, "remove them");

    spec = spec.only(host -> !host.name().equals(WORKER));
    keyring.hosts.remove(WORKER);
    assertThat(run().steps()).isNotEmpty();
  }

  @Test
  void aWorkerWithAnotherNodesCertificateIsRefusedBeforeTheFirstStep() {
    keyring.on(WORKER).called = "other";

    assertThat(refusal(plan()))
        .contains("not a certificate of the node " + WORKER, "--without " + WORKER);
    assertThat(plan(WORKER).steps()).isNotEmpty();
  }

  @Test
  void aWorkerWhoseSystemTrustsEtcdsCaIsNamed() {
    keyring = of(Rotated.ETCD_CA, "key");
    assertThat(notes(plan())).doesNotContain("update-ca-certificates");
    String file = "/usr/local/share/ca-certificates/etcd-ca.crt";
    keyring.on(WORKER).otherPlaces =
        List.of(new HostTrust.Place(file, "", Map.of("old", Long.MAX_VALUE)));

    assertThat(notes(plan())).contains("update-ca-certificates", file + " on " + WORKER);
  }

  @Test
  void aCaWhoseKeyIsElsewhereIsNotOurs() {
    keyring.hosts.values().forEach(host -> host.signs = "");

    assertThat(refusal(plan())).contains("has its key");
  }

  /// @param kind of its owner; empty for none
  static PodInfo pod(String kind) {
    return new PodInfo(
        "a",
        "one",
        "1",
        WORKER,
        Optional.of(new PodInfo.Owner(kind, "db")).filter(_ -> !kind.isEmpty()),
        false,
        false,
        List.of(),
        List.of(),
        new Resources(0, 0, 1),
        Set.of(),
        Map.of(),
        Set.of(),
        List.of());
  }

  private static String notes(Plan plan) {
    return plan.notes().stream().map(Note::text).collect(Collectors.joining("\n"));
  }

  @Test
  void theOldCaIsNotDroppedWhileAPodHasNotRestartedUnlessThatIsAccepted() {
    keyring.pods =
        ApiPods.of(
            List.of(new ApiPods.Seen(pod("Cluster"), false, false, true, false, true, List.of())));
    run();

    assertThat(refusal(plan("finish"))).contains("have not restarted", "--accept-old-pods");

    assertThat(plan("finish", pod("Cluster").node()).refusals()).isEmpty();

    run("finish", "old-pods");
    keyring.assertOnly("new");
  }

  @Test
  void kubespraysTimerIsSuspendedBeforeTheFirstKeyAndResumedAtTheEnd() {
    keyring.on(TWO).marks.add(HostTrust.TIMER_ACTIVE);

    assertThat(Plans.before(run(), "new-key/" + ONE)).contains("renewal-timer/" + TWO);
    assertThat(keyring.on(TWO).marks).doesNotContain(HostTrust.TIMER_ACTIVE);

    run("finish");
    assertThat(keyring.on(TWO).marks)
        .contains(HostTrust.TIMER_ACTIVE)
        .doesNotContain(HostTrust.TIMER_SUSPENDED);
    assertThat(keyring.on(ONE).marks).doesNotContain(HostTrust.TIMER_ACTIVE);
  }

  @Test
  void aPodThatNobodyWouldMakeAgainIsAskedForBeforehand() {
    keyring.pods =
        ApiPods.of(List.of(new ApiPods.Seen(pod(""), false, false, true, false, true, List.of())));

    assertThat(refusal(plan())).contains("a/one", "--force");
  }

  @ParameterizedTest
  @CsvSource({
    "ReplicaSet, ending, true",
    "ReplicaSet, new, true",
    "ReplicaSet, old, false",
    "DaemonSet, ending, true",
    "StatefulSet, new, true",
    "StatefulSet, ending, false",
    "StatefulSet, old, false",
    "Job, new, false",
    "InstanceManager, new, false"
  })
  void aPodIsEvictedOnlyIfItsWorkloadIsKnownToBearThatAndIsNamedOtherwise(
      String kind, String unready, boolean evicted) {
    keyring.pods =
        ApiPods.of(
            List.of(
                new ApiPods.Seen(pod(kind), false, false, true, false, true, List.of("a/budget")),
                new ApiPods.Seen(
                    pod(kind),
                    false,
                    false,
                    !unready.equals("new"),
                    unready.equals("ending"),
                    false,
                    List.of())));

    assertThat(run().steps())
        .filteredOn(step -> step.disrupts() instanceof Disruption.Evicts)
        .hasSize(evicted ? 1 : 0);
    assertThat(notes(plan("finish", "old-pods")))
        .contains(evicted ? "a/budget" : "a/db")
        .doesNotContain(evicted ? "a/db" : "a/budget");
  }

  @Test
  void noCaIsDroppedWhileASecretOfKubeSystemHasItsCertificate() {
    keyring.secrets = List.of("kube-system/typha-server", "shop/webhook");
    keyring.off.add(WORKER);
    run();
    assertThat(plan("finish").leftOut()).as("the old key still signs").hasSize(1);
    keyring.off.clear();
    assertThat(notes(run())).contains(keyring.secrets);

    assertThat(refusal(plan("finish"))).contains("kube-system/typha-server");

    keyring.secrets = List.of("shop/webhook");
    assertThat(notes(run("finish"))).contains("shop/webhook");
  }

  @Test
  void kubeconfigsOfOtherProgramsAreNamedWhileTheyHaveTheOldCa() {
    keyring.on(TWO).otherKubeconfigs =
        List.of(
            new HostTrust.Place("/old.conf", "", Map.of("old", 1L)),
            new HostTrust.Place("/both.conf", "", Map.of("old", 1L, "new", 1L)),
            new HostTrust.Place("/foreign.conf", "", Map.of("other", 1L)));

    assertThat(notes(plan()))
        .contains("/old.conf on " + TWO, "/both.conf")
        .doesNotContain("/foreign.conf");
  }

  private static Stream<TrustAction.Turn> turnsOn(String host, Plan plan) {
    return plan.steps().stream()
        .filter(step -> step.host().equals(host))
        .map(Step::action)
        .filter(TrustAction.Turn.class::isInstance)
        .map(TrustAction.Turn.class::cast);
  }

  @ParameterizedTest
  @EnumSource
  void noRequestThatIsOpenOutlivesTheDrop(Rotated what) {
    keyring = of(what, "key");
    run();

    assertThat(turnsOn(TWO, plan("finish")))
        .anyMatch(turn -> turn.stage() == Stage.DROP && turn.readers().apiServer());
  }

  @Test
  void aggregatedServersSeeTheOldCertificateUntilTheOperatorHasRestartedThem() {
    keyring = of(Rotated.FRONT_PROXY_CA, "key");

    assertThat(turnsOn(TWO, run()).flatMap(turn -> turn.items().stream())).isEmpty();
    assertThat(turnsOn(TWO, run("finish")).flatMap(turn -> turn.items().stream())).hasSize(1);
  }

  @Test
  void aWorkerKeepsItsOwnAddressAlthoughTheApiHasItToo() {
    assertThat(
            turnsOn(WORKER, plan())
                .flatMap(turn -> turn.worker().orElseThrow().reservedNames().stream()))
        .containsOnly("kubernetes");
  }

  @ParameterizedTest
  @EnumSource
  void theKubeletAndControllerManagerRestartWithEachApiServer(Rotated what) {
    keyring = of(what, "key");

    assertThat(
            Stream.of(run(), run("finish"))
                .flatMap(plan -> plan.steps().stream())
                .map(Step::restarted)
                .filter(restarted -> restarted.contains("kube-apiserver")))
        .isNotEmpty()
        .allSatisfy(restarted ->
            assertThat(restarted).containsOnlyOnce("kubelet", "kube-controller-manager"));
  }

  @ParameterizedTest
  @CsvSource({"key, 9", "key1, 3"})
  void onlyAKeyWithKubespraysNameIsRotatedTwice(String name, int restarts) {
    keyring = of(Rotated.ENCRYPTION_KEY, name);
    run();

    assertThat(turns(run("finish"))).hasSize(restarts);
    keyring.assertOnly("new");
  }

  @ParameterizedTest
  @CsvSource({
    "USE, old, old, old, lacks the CA that will be kept",
    "USE, old new, old, old,",
    "READY, old new, old, old, admin is still|kubelet-client is still",
    "SERVE, old new, new, old,",
    "DROP, old new, new, old, apiserver is still",
    "DROP, old new, new, new,"
  })
  void noStageBeginsBeforeAHostShowsThatItMay(
      Stage stage, String file, String client, String server, String why) {
    keyring.on(ONE).file = List.of(file.split(" "));
    keyring.on(ONE).client = client;
    keyring.on(ONE).server = server;

    assertThat(
            new CaChange("new", "old")
                .objection(stage, keyring.found(state).certificates().of(ONE))
                .orElse(""))
        .matches(why == null ? "" : ".*(" + why + ").*");
  }

  @Test
  void noFileOfASharedKeyGoesBackToAnEarlierStageInTheLastRound() {
    Rotation renaming = Rotation.begun(Rotated.ENCRYPTION_KEY, "1").at(Stage.RENAME, List.of());

    assertThat(Stream.of(Stage.values()).filter(stage -> renaming.allows(stage, true)))
        .containsExactly(Stage.RENAME);
  }
}

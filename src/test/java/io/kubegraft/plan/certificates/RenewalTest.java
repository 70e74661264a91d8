package io.kubegraft.plan.certificates;

import static io.kubegraft.cluster.certificates.CertificateUse.ADMIN;
import static io.kubegraft.cluster.certificates.CertificateUse.ADMIN_COPY;
import static io.kubegraft.cluster.certificates.CertificateUse.APISERVER;
import static io.kubegraft.cluster.certificates.CertificateUse.APISERVER_LOOPBACK;
import static io.kubegraft.cluster.certificates.CertificateUse.CA;
import static io.kubegraft.cluster.certificates.CertificateUse.KUBELET_CLIENT;
import static io.kubegraft.cluster.certificates.CertificateUse.KUBELET_SERVING;
import static io.kubegraft.cluster.certificates.CertificateUse.SCHEDULER;
import static io.kubegraft.cluster.certificates.HostCertificate.DAY;
import static io.kubegraft.plan.certificates.Surveys.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.certificates.Answer;
import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.cluster.certificates.HostTrust;
import io.kubegraft.cluster.rolling.ApiPods;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.Clusters;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.Plans;
import io.kubegraft.plan.Specs;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.plan.step.CertificateAction.Batch;
import io.kubegraft.plan.step.CertificateAction.Item;
import io.kubegraft.plan.step.CertificateAction.Signer;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Eviction;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class RenewalTest {
  private static final String ONE = "k8s-node1";
  private static final String TWO = "k8s-node2";
  private static final String WORKER = "k8s-node4";

  private final ClusterSpec spec = Specs.example("4-add-etcd.ini");
  private final Clusters cluster = new Clusters();
  private final Surveys found = Surveys.of(List.of(ONE, TWO), List.of(WORKER));

  private Plan plan(RenewalRequest wanted) {
    return Renewal.plan(
        spec, new Renewal.Found(cluster.state(), found.survey(), Set.of(ONE)), wanted);
  }

  private Plan all() {
    return plan(RenewalRequest.ALL);
  }

  private Plan within(long days) {
    return plan(new RenewalRequest(Optional.of(days * DAY), Optional.empty(), List.of()));
  }

  private static Batch batch(Plan plan, String id) {
    return ((CertificateAction.Renew) Plans.action(plan, id)).batch();
  }

  private static void assertLeftOut(Plan plan, String host, String why) {
    assertThat(plan.leftOut()).anyMatch(it -> it.host().equals(host) && it.what().contains(why));
  }

  @Test
  void controlPlanesGoOneAfterTheOtherAndTheLeaderLast() {
    assertThat(Plans.before(all(), "renew/k8s-node1/2"))
        .containsExactly("renew/k8s-node1", "renew/k8s-node2", "renew/k8s-node2/2");
  }

  @Test
  void onlyWhatReadsItsCertificateOnceIsRestarted() {
    found.hosts.values().forEach(host -> host.of(KUBELET_SERVING).ends = NOW + 91 * DAY);

    assertThat(all().disruptions())
        .containsExactly(
            new Disruption.Restarts(List.of("kube-controller-manager", "kube-scheduler"), TWO),
            new Disruption.Restarts(List.of("kube-controller-manager", "kube-scheduler"), ONE));
    assertThat(batch(within(92), "renew/" + WORKER).restarts()).containsExactly("kubelet");
  }

  @Test
  void aTimerRenewsOnlyWhatEndsInItsTime() {
    assertThat(within(60).nothingToDo()).isTrue();

    found.on(TWO).of(ADMIN).ends = NOW + 59 * DAY;

    assertThat(within(60).steps()).hasSize(1);
    assertThat(batch(within(60), "renew/" + TWO).items())
        .containsExactly(
            new Item(ADMIN, "/pki/admin", Optional.of(new Signer(TWO, "/pki/ca.key")), 365));
  }

  @Test
  void whatAServerShowsCountsBesideItsFile() {
    found.on(TWO).of(APISERVER).shown =
        Optional.of(List.of(new HostCertificate.Shown("127.0.0.1:6443", "2", NOW + DAY)));

    assertThat(batch(within(60), "renew/" + TWO).has(APISERVER)).isTrue();
  }

  @Test
  void aControllerThatStartedBeforeItsFileWasRenewedIsDue() {
    found.on(TWO).started = Map.of("kube-scheduler", NOW - 300 * DAY);

    assertThat(batch(within(1), "renew/" + TWO).restarts()).containsExactly("kube-scheduler");
  }

  @Test
  void aKubeletRenewsItsOwnUntilItIsOverdue() {
    Surveys.One client = found.on(WORKER).of(KUBELET_CLIENT);
    client.begins = NOW - 325 * DAY;
    client.ends = NOW + 40 * DAY;
    assertThat(within(60).steps()).isEmpty();

    client.ends = NOW + 30 * DAY;

    assertThat(batch(within(60), "renew/" + WORKER).items())
        .containsExactly(
            new Item(
                KUBELET_CLIENT, client.path, Optional.of(new Signer(ONE, "/pki/ca.key")), 365));
  }

  @Test
  void noCertificateEndsSoonerAfterwards() {
    found.on(WORKER).of(KUBELET_SERVING).ends = NOW + 366 * DAY;

    assertThat(within(3650).changed()).doesNotContain(WORKER);
  }

  @Test
  void whatARunHasJustRenewedIsLeftAloneUnlessItIsUnproven() {
    Surveys.One serving = found.on(WORKER).of(KUBELET_SERVING);
    serving.serial = HostCertificate.OWN_SERIAL + "01";
    serving.begins = NOW - 3600;
    serving.ends = serving.begins + 365 * DAY;
    assertThat(all().changed()).doesNotContain(WORKER);

    serving.replaces = Optional.of(NOW + DAY);

    assertThat(Plans.step(within(1), "renew/" + WORKER).why()).contains("did not finish");
  }

  @Test
  void anApiServerRestartsOnlyForTheCertificateInItsMemory() {
    found.on(ONE).of(APISERVER_LOOPBACK).ends = NOW + 400 * DAY;
    found.on(TWO).of(APISERVER_LOOPBACK).ends = NOW + 100 * DAY;

    assertThat(all().disruptions())
        .contains(new Disruption.Restarts("kube-apiserver", TWO))
        .doesNotContain(new Disruption.Restarts("kube-apiserver", ONE));
  }

  @Test
  void noApiServerRestartsWhileAnotherIsDownAndFilesAreRenewedAllTheSame() {
    found.on(ONE).of(APISERVER_LOOPBACK);
    cluster.server("k8s-node3", 13, List.of(), new Health.Unhealthy("no answer"));

    assertLeftOut(all(), ONE, "not restarted while the API server on k8s-node3");
    assertThat(all().steps())
        .extracting(Step::id)
        .contains("renew/" + ONE)
        .doesNotContain("loopback/" + ONE);
  }

  @Test
  void aControlPlaneWhoseServerIsDownHoldsUpNoOther() {
    found.on(TWO).of(APISERVER).shown = Optional.of(List.of());

    assertLeftOut(all(), TWO, "could not be verified");
    assertThat(all().changed()).containsExactly(ONE, WORKER);
  }

  @Test
  void kubeVipIsRestartedForTheAdminConfThatItHasAndAnotherPodIsNamed() {
    found.on(TWO).mounts = Map.of("kube-vip", "/pki/admin", "ours", "/pki/admin");

    assertThat(batch(all(), "renew/" + TWO).restarts()).containsExactly("kube-vip");
    assertThat(all().notes()).anyMatch(note -> note.sentence().contains("static pod ours"));
  }

  @Test
  void aControlPlanesKubeletRestartsLastAndWithNoServersCertificate() {
    List<Step> steps = all().steps();

    assertThat(steps.stream().filter(Step::restartsKubelet).map(Step::host))
        .containsExactly(WORKER, TWO, ONE);
    assertThat(steps.getLast().restartsKubelet()).isTrue();
    assertThat(batch(all(), steps.getLast().id()).items())
        .allMatch(CertificateRestarts::isOfKubelet);
  }

  @Test
  void aTimerRestartsKubeVipIfItStartedBeforeAdminConfWasRenewed() {
    found.on(TWO).mounts = Map.of("kube-vip", "/pki/admin");
    found.on(TWO).started = Map.of("kube-vip", NOW - 400 * DAY);

    assertThat(batch(within(60), "renew/" + TWO).restarts()).containsExactly("kube-vip");
  }

  @Test
  void anOlderKubeadmsRenewalWithoutARestartIsSeenToo() {
    found.on(TWO).of(SCHEDULER).ends = NOW + 360 * DAY;
    found.on(TWO).started = Map.of("kube-scheduler", NOW - 6 * DAY);
    found.on(TWO).of(CA).begins = NOW - 265 * DAY;

    assertThat(batch(within(1), "renew/" + TWO).restarts()).containsExactly("kube-scheduler");
  }

  @Test
  void oneThatMustBeRenewedKeepsTheDaysThatItHas() {
    found.on(TWO).of(ADMIN).ends = NOW + 2000 * DAY;
    found.on(TWO).of(ADMIN).replaces = Optional.of(NOW + DAY);

    assertThat(batch(within(1), "renew/" + TWO).items())
        .extracting(Item::days)
        .containsExactly(2000L);
  }

  @Test
  void aTimerIsToldOfACaThatEndsInItsTime() {
    found.on(ONE).of(CA).ends = NOW + 50 * DAY;

    assertThat(within(60).notes()).anyMatch(note -> note.sentence().contains("the CA it expires"));
  }

  @Test
  void aHostThatIsOffIsNamedAndTheOthersGoOn() {
    found.off.add(TWO);

    assertLeftOut(all(), TWO, "no route to host");
    assertThat(all().changed()).containsExactly(ONE, WORKER);
  }

  @Test
  void nothingIsSignedByAWrongClock() {
    found.on(WORKER).skew = -3600;
    assertLeftOut(all(), WORKER, "60 min behind");
    assertThat(all().changed()).doesNotContain(WORKER);

    found.on(TWO).skew = 365 * DAY;

    Plans.assertRefused(all(), "k8s-node2: its clock is 365 days ahead of");
  }

  @Test
  void anExpiredCaSignsNothingAndOneThatEndsFirstIsNamed() {
    found.on(ONE).of(CA).ends = NOW + 200 * DAY;
    assertThat(all().notes())
        .anyMatch(note -> note.sentence().contains("the CA it expires 2027-08-03"));

    found.on(ONE).of(CA).ends = NOW - 1;

    Plans.assertRefused(all(), "nothing that it signs is accepted");
  }

  @Test
  void withoutTheKeyOfTheCaItIsANoteUntilItIsUrgent() {
    found.hosts.values().forEach(host -> host.of(CA).hasKey = false);
    assertThat(all().leftOut()).isEmpty();
    assertThat(all().notes()).anyMatch(note -> note.sentence().contains("has the key of its CA"));

    found.on(ONE).of(ADMIN).ends = NOW + 29 * DAY;

    assertLeftOut(all(), ONE, "/pki/admin expires");
  }

  static Stream<Arguments> unfit() {
    return Stream.of(
        unfit("does not have the key of", host -> host.of(KUBELET_CLIENT).hasKey = false),
        unfit("no openssl", host -> host.openssl = false),
        unfit("is full", host -> host.freeKb = 4),
        unfit("no CA on this host", host -> host.of(KUBELET_CLIENT).issuer = Optional.empty()),
        unfit(
            "not a certificate of the node",
            host -> host.of(KUBELET_CLIENT).name = "system:node:k8s-node5"),
        unfit("too old to rejoin", host -> host.kubelet = "v1.10.1"),
        unfit(
            "has the key of its CA",
            host -> {
              host.of(CA).publicKey = "of another cluster";
              host.of(KUBELET_CLIENT).issuer = Optional.of("of another cluster");
            }));
  }

  private static Arguments unfit(String why, Consumer<Surveys.OnHost> how) {
    return Arguments.of(why, how);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("unfit")
  void aWorkerIsLeftOutBeforehand(String why, Consumer<Surveys.OnHost> how) {
    found.on(WORKER).of(KUBELET_CLIENT).ends = NOW - 1;
    how.accept(found.on(WORKER));

    assertLeftOut(within(1), WORKER, why);
    assertThat(within(1).steps()).isEmpty();
  }

  @Test
  void aUsersCopyOfAdminConfIsNamedAndNotRenewed() {
    found.on(ONE).of(ADMIN_COPY).path = "/home/ops/.kube/config";
    found.on(TWO).of(ADMIN_COPY).path = "/root/.kube/config";

    assertThat(batch(all(), "renew/" + ONE).has(ADMIN_COPY)).isFalse();
    assertThat(batch(all(), "renew/" + TWO).has(ADMIN_COPY)).isTrue();
    assertThat(all().notes()).anyMatch(note -> note.sentence().contains("/home/ops/.kube/config"));
  }

  @Test
  void aNameIsAddedWithoutRenewingTheRest() {
    Plan plan =
        plan(new RenewalRequest(Optional.empty(), Optional.empty(), List.of("api.example.org")));

    assertThat(plan.steps())
        .extracting(Step::id)
        .containsExactly("certificate/" + ONE, "kubeadm-config/" + ONE);
    assertThat(plan.notes())
        .anyMatch(note -> note.lines().contains("supplementary_addresses_in_ssl_keys:"));
  }

  @Test
  void aNameIsRefusedWhereKubeadmHasNoKeyToSignWith() {
    found.on(ONE).of(CA).hasKey = false;

    Plans.assertRefused(
        plan(new RenewalRequest(Optional.empty(), Optional.empty(), List.of("api.example.org"))),
        "does not have the key of the CA");
  }

  @Test
  void aKeyOfTwoCertificatesIsNotReplaced() {
    found.on(TWO).of(APISERVER).keyPath = Optional.of("/pki/admin.key");

    assertLeftOut(all(), TWO, "/pki/admin.key is the key of both");
    assertThat(batch(all(), "renew/" + TWO).items())
        .extracting(Item::use)
        .isNotEmpty()
        .doesNotContain(APISERVER, ADMIN);
  }

  @Test
  void applyRenewsAnExpiredKubeletBeforeItStartsIt() {
    found.on(WORKER).of(KUBELET_CLIENT).ends = NOW - 1;
    StepList steps = new StepList();
    steps
        .in(Phase.SERVICES)
        .add(WORKER, new Action.EnableService("kubelet.service", false), "", List.of());
    Plan growth = new Plan(steps.all(), List.of(), List.of(), List.of(), new TreeSet<>());

    Plan plan = ReturningNodes.before(growth, spec, cluster.state(), found.survey());

    assertThat(Plans.before(plan, "service/" + WORKER)).containsExactly("renew/" + WORKER);
    assertThat(batch(plan, "renew/" + WORKER).items())
        .extracting(Item::use)
        .containsExactly(KUBELET_CLIENT);
    assertThat(plan.opens()).contains(ONE, WORKER);
  }

  private Plan extended(long days, long clusterInfoEnds) {
    return extended(days, clusterInfoEnds, ApiPods.NONE);
  }

  private Plan extended(long days, long clusterInfoEnds, ApiPods pods) {
    return Renewal.plan(
        spec,
        new Renewal.Found(
            cluster.state(),
            found.survey(),
            Set.of(),
            Optional.of(
                new Extension.Published(
                    new HostTrust.Place("", "", Map.of("ca", clusterInfoEnds)), pods)),
            Map.of()),
        new RenewalRequest(
            Optional.empty(),
            Optional.empty(),
            List.of(),
            Optional.of(new RenewalRequest.LongerCas(days, new Eviction(false, false, 300))),
            Optional.empty()));
  }

  @Test
  void afterAnExpiryAPodNetworkThatIsLeftToTheOperatorMustGoFirst() {
    ApiPods pods =
        ApiPods.of(
            List.of(
                new ApiPods.Seen(
                    RoundsTest.pod("DaemonSet"), true, true, true, false, true, List.of())));

    assertThat(extended(7300, NOW - 1, pods).notes())
        .anyMatch(note ->
            note.sentence().contains("before you continue") && note.lines().contains("a/db"));
    assertThat(extended(7300, NOW + DAY, pods).notes())
        .noneMatch(note -> note.sentence().contains("before you continue"));
  }

  @Test
  void aCaIsSignedOnceAndClusterInfoComesLast() {
    assertThat(extended(7300, 0).steps())
        .extracting(Step::id)
        .containsExactly(
            "extend-ca/" + ONE,
            "longer-ca/" + ONE,
            "longer-ca/" + TWO,
            "longer-ca/" + WORKER,
            "restart-pods/" + ONE,
            "publish-ca/" + ONE);
  }

  @Test
  void aCaWithNineTenthsOfTheTimeLeftIsOnlyGivenToWhoLacksIt() {
    long ends = found.on(ONE).of(CertificateUse.CA).ends;
    assertThat(extended(3300, ends).steps()).isEmpty();

    found.on(WORKER).of(CertificateUse.CA).ends--;

    assertThat(extended(3300, ends).steps())
        .extracting(Step::id)
        .containsExactly("longer-ca/" + WORKER);
  }

  @Test
  void aCaThatAnotherHasSignedIsNotExtended() {
    found.hosts.values().forEach(host -> host.of(CertificateUse.CA).issuer = Optional.empty());

    assertThat(extended(7300, Long.MAX_VALUE).nothingToDo()).isTrue();
    found.hosts.values().forEach(host -> host.of(CertificateUse.CA).ends = Surveys.NOW + DAY);

    assertLeftOut(extended(7300, Long.MAX_VALUE), ONE, "can't be extended");
  }

  private Plan elsewhere(Map<String, Answer> answers) {
    found.hosts.values().forEach(host -> host.of(CertificateUse.CA).hasKey = false);
    return Renewal.plan(
        spec,
        new Renewal.Found(cluster.state(), found.survey(), Set.of(), Optional.empty(), answers),
        new RenewalRequest(
            Optional.empty(),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            Optional.of(new RenewalRequest.Requests("out", Map.of()))));
  }

  @Test
  void ofACaElsewhereGoodAnswersAreInstalledAndAllElseIsAskedFor() {
    found.on(ONE).of(CertificateUse.SCHEDULER).begins = Surveys.NOW - DAY;
    Plan plan =
        elsewhere(
            Map.of(
                ONE + ".apiserver",
                new Answer("good", "2", Optional.empty()),
                ONE + ".admin",
                new Answer("bad", "3", Optional.of("it lacks a name")),
                ONE + ".controller-manager",
                new Answer("of last year", "1f", Optional.of("there is no pending key")),
                ONE + ".scheduler",
                new Answer("in use", "1f", Optional.of("there is no pending key"))));

    assertThat(batch(plan, "renew/" + ONE).items())
        .flatMap(it -> it.answer().stream().toList())
        .containsExactly("good");
    assertLeftOut(plan, ONE, "out/k8s-node1.admin.crt can't replace /pki/admin: it lacks a name");
    assertThat(
            plan.steps().stream()
                .map(step -> step.action().inWords())
                .collect(Collectors.joining()))
        .contains(
            "out/k8s-node1.admin.csr",
            "out/k8s-node1.controller-manager.csr",
            "out/k8s-node2.apiserver.csr")
        .doesNotContain("k8s-node1.apiserver.csr", "k8s-node1.scheduler.csr");
  }
}

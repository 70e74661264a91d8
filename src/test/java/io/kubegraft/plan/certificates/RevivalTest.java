package io.kubegraft.plan.certificates;

import static io.kubegraft.cluster.certificates.CertificateUse.ADMIN;
import static io.kubegraft.cluster.certificates.CertificateUse.APISERVER;
import static io.kubegraft.cluster.certificates.CertificateUse.APISERVER_KUBELET_CLIENT;
import static io.kubegraft.cluster.certificates.CertificateUse.APISERVER_LOOPBACK;
import static io.kubegraft.cluster.certificates.CertificateUse.CONTROLLER_MANAGER;
import static io.kubegraft.cluster.certificates.CertificateUse.ETCD_SERVER;
import static io.kubegraft.cluster.certificates.CertificateUse.KUBELET_CLIENT;
import static io.kubegraft.cluster.certificates.CertificateUse.KUBELET_SERVING;
import static io.kubegraft.cluster.certificates.HostCertificate.DAY;
import static io.kubegraft.plan.certificates.Surveys.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.plan.Plan;
import io.kubegraft.plan.Plans;
import io.kubegraft.plan.Specs;
import io.kubegraft.plan.recovery.Recovery;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RevivalTest {
  private static final String ONE = "k8s-node1";
  private static final String TWO = "k8s-node2";
  private static final String WORKER = "k8s-node4";

  private final Surveys found = Surveys.of(List.of(ONE, TWO), List.of(WORKER));

  private Plan plan() {
    assertThat(found.survey().needsRevival()).isTrue();
    return Revival.plan(Specs.example("4-add-etcd.ini"), found.survey(), RenewalRequest.ALL);
  }

  private CertificateAction.Batch batch(String id) {
    return ((CertificateAction.Install) Plans.action(plan(), id)).batch();
  }

  @Test
  void workersHaveTheirsBeforeAnApiServerCanStartAndControllersWhenAllAreBack() {
    found.hosts.values().forEach(Surveys.OnHost::expire);

    assertThat(Plans.before(plan(), "revive/" + ONE)).containsExactly("revive/" + WORKER);
    assertThat(batch("revive/" + ONE).has(CONTROLLER_MANAGER)).isFalse();
    assertThat(batch("revive/k8s-node1/2").has(CONTROLLER_MANAGER)).isTrue();
    assertThat(Plans.before(plan(), "revive/k8s-node1/2"))
        .contains("prove/" + WORKER, "prove/" + ONE, "prove/" + TWO);
  }

  @Test
  void noHealthIsWaitedForBeforeAllMembersHaveTheirs() {
    found.hosts.values().forEach(Surveys.OnHost::expire);

    assertThat(Plans.before(plan(), "prove/" + ONE)).contains("revive/" + TWO);
    assertThat(Plans.before(plan(), "revive/" + TWO)).noneMatch(id -> id.startsWith("prove"));
  }

  @Test
  void aHostThatFailsKeepsNoOtherDown() {
    found.hosts.values().forEach(Surveys.OnHost::expire);

    assertThat(plan().steps())
        .extracting(Step::action)
        .allMatch(it ->
            it.setsAside(Code.CERTIFICATE_RENEWAL) && it.takesTurn(false) && !it.takesTurn(true));
  }

  @Test
  void hostsThatWorkFollowWhateverBecomesOfItAndAnApiServerThatServesIsNotRestarted() {
    found.on(TWO).of(ADMIN).ends = NOW;
    found.on(TWO).of(KUBELET_SERVING).ends = NOW + 300 * DAY;

    assertThat(Plans.before(plan(), "renew/" + ONE)).contains("prove/" + TWO);
    assertThat(Plans.action(plan(), "renew/" + ONE).takesTurn(false)).isTrue();
    assertThat(batch("revive/" + TWO).restarts()).isEmpty();
  }

  @Test
  void anApiServerWhoseLoopbackCertificateHasExpiredIsRestarted() {
    found.on(TWO).of(APISERVER_LOOPBACK).ends = NOW;

    assertThat(batch("revive/" + TWO).restarts()).contains("kube-apiserver");
  }

  @Test
  void oneThatWasKilledBeforeItsProofIsContinuedAndItsApiServerStays() {
    Stream.of(KUBELET_CLIENT, APISERVER, APISERVER_KUBELET_CLIENT)
        .forEach(use -> found.on(ONE).of(use).replaces = Optional.of(NOW - DAY));

    assertThat(batch("revive/" + ONE).restarts()).containsExactly("kubelet");
  }

  @Test
  void aClockThatIsAYearAheadIsToldFromAnExpiry() {
    found.on(ONE).skew = 365 * DAY;

    assertThat(found.survey().needsRevival()).isFalse();
    assertThat(found.survey().expired(use -> use == ADMIN))
        .singleElement()
        .asString()
        .endsWith("but its clock is 365 days ahead of this machine's");
  }

  @Test
  void etcdIsNotRecoveredFromAnExpiredCertificate() {
    assertThat(Recovery.despite(found.survey())).isEmpty();

    found.on(TWO).of(ETCD_SERVER).ends = NOW;

    assertThat(Recovery.despite(found.survey()).orElseThrow().next())
        .isEqualTo(Next.kubegraft("certs renew").as("recovers all members that are powered on"));
  }
}

package io.kubegraft.plan.certificates;

import static io.kubegraft.cluster.certificates.CertificateUse.ADMIN;
import static io.kubegraft.cluster.certificates.CertificateUse.APISERVER;
import static io.kubegraft.cluster.certificates.CertificateUse.CA;
import static io.kubegraft.cluster.certificates.CertificateUse.ETCD_SERVER;
import static io.kubegraft.cluster.certificates.CertificateUse.KUBELET_CLIENT;
import static io.kubegraft.plan.certificates.Surveys.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.Clusters;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.Specs;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Operator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// No plan gives a worker a certificate that is not its own.
class WorkersTest {
  private static final String PLANE = "k8s-node1";
  private static final String WORKER = "k8s-node4";
  private static final String OTHER = "k8s-node5";
  private static final RenewalRequest REQUESTS =
      new RenewalRequest(
          Optional.empty(),
          Optional.empty(),
          List.of(),
          Optional.empty(),
          Optional.of(new RenewalRequest.Requests("out", Map.of())));

  private final Clusters cluster = new Clusters();
  private final Surveys found = Surveys.of(List.of(PLANE), List.of(WORKER, OTHER));
  private ClusterSpec spec = Specs.example("1-start.ini");

  private Plan renewal(RenewalRequest wanted) {
    return Renewal.plan(spec, new Renewal.Found(cluster.state(), found.survey(), Set.of()), wanted);
  }

  private Plan revival() {
    found.on(PLANE).of(ADMIN).ends = NOW - 1;
    return Revival.plan(spec, found.survey(), RenewalRequest.ALL);
  }

  /// The files that the plan renews or asks for on the worker. Each step must carry the worker's
  /// identity, for the check right before signing.
  private static List<String> issued(Plan plan) {
    assertThat(plan.refusals()).isEmpty();
    return plan.steps().stream()
        .filter(step -> step.host().equals(WORKER))
        .map(Step::action)
        .flatMap(action ->
            switch (action) {
              case CertificateAction.Installing it -> {
                assertThat(it.batch().worker()).isPresent();
                yield it.batch().items().stream().map(CertificateAction.Item::path);
              }
              case CertificateAction.Ask it -> {
                assertThat(it.worker()).isPresent();
                yield Stream.of(it.path());
              }
              default -> Stream.<String>empty();
            })
        .toList();
  }

  private static String leftOut(Plan plan) {
    return plan.leftOut().stream()
        .map(it -> it.host() + ": " + it.what() + " " + it.next().inWords(Operator.unknown()))
        .collect(Collectors.joining("\n"));
  }

  private Surveys.One expired(CertificateUse use) {
    Surveys.One one = found.on(WORKER).of(use);
    one.ends = NOW - 1;
    one.issuer = Optional.of("ca");
    return one;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | KUBELET_CLIENT  | system:node:k8s-node4 | system:nodes                | ''
          false | KUBELET_CLIENT  | system:node:k8s-node4 | system:nodes system:masters | ''
          false | KUBELET_CLIENT  | system:node:k8s-node5 | system:nodes                | ''
          false | KUBELET_CLIENT  | system:node:unlisted  | system:nodes                | ''
          false | KUBELET_CLIENT  | kubernetes-admin      | system:masters              | ''
          true  | KUBELET_SERVING | system:node:k8s-node4 | system:nodes                | 203.0.113.4
          true  | KUBELET_SERVING | kubelet               | Acme                        | k8s-node4.example.org
          true  | KUBELET_SERVING | kubelet               | ''                          | 10.200.70.14
          false | KUBELET_SERVING | kubelet               | ''                          | 10.200.70.15
          false | KUBELET_SERVING | system:node:k8s-node5 | system:nodes                | k8s-node4
          false | KUBELET_SERVING | kubernetes-admin      | system:masters              | ''
          false | KUBELET_SERVING | k8s-node4             | ''                          | kubernetes
          false | KUBELET_SERVING | k8s-node4             | ''                          | etcd.example.org
          true  | ETCD_CLIENT     | etcd-node-k8s-node4   | ''                          | etcd.example.org
          false | ETCD_CLIENT     | etcd-node-k8s-node4   | system:masters              | ''
          false | ETCD_CLIENT     | etcd-node-k8s-node1   | ''                          | ''
          false | ETCD_CLIENT     | kubernetes-admin      | system:masters              | ''
          false | ADMIN           | kubernetes-admin      | system:masters              | ''
          """)
  void renewalsRequestsAndRevivalsAgreeOnWhatIsAWorkersOwn(
      boolean own, CertificateUse use, String name, String groups, String altName) {
    found.on(PLANE).of(ETCD_SERVER).altNames = List.of("etcd.example.org");
    Surveys.One one = expired(use);
    one.name = name;
    one.groups = groups.isEmpty() ? Set.of() : Set.of(groups.split(" "));
    one.altNames = altName.isEmpty() ? List.of() : List.of(altName);

    Plan renewal = renewal(RenewalRequest.ALL);
    found.on(PLANE).of(CA).hasKey = false;
    Plan requests = renewal(REQUESTS);
    found.on(PLANE).of(CA).hasKey = true;

    assertThat(List.of(renewal, requests, revival()))
        .allSatisfy(plan -> {
          assertThat(issued(plan).contains(one.path)).isEqualTo(own);
          assertThat(leftOut(plan).contains(WORKER + ": " + one.path)).isEqualTo(!own);
        });
  }

  @Test
  void applyRenewsNoAdministratorsCertificateOnAWorker() {
    expired(KUBELET_CLIENT).name = "kubernetes-admin";

    Plan plan = Renewal.ofKubelets(spec, cluster.state(), found.survey(), List.of(WORKER));

    assertThat(plan.steps()).isEmpty();
    assertThat(leftOut(plan)).contains("CN=kubernetes-admin");
  }

  @Test
  void aWorkerThatPosesAsAControlPlaneIsStillAWorker() {
    Surveys.One server = found.on(WORKER).of(APISERVER);
    server.ends = NOW + 100;

    Plan plan = renewal(RenewalRequest.ALL);

    assertThat(issued(plan)).doesNotContain(server.path);
    assertThat(leftOut(plan)).contains("kube_control_plane");

    cluster.nodes.remove(WORKER);
    assertThat(issued(renewal(RenewalRequest.ALL))).isEmpty();
  }

  @Test
  void aWorkerWhoseNodeWasDeletedIsLeftOut() {
    expired(KUBELET_CLIENT);
    cluster.nodes.remove(WORKER);

    Plan plan = renewal(RenewalRequest.ALL);

    assertThat(issued(plan)).isEmpty();
    assertThat(leftOut(plan)).contains("no longer a node of this cluster");
  }

  @Test
  void aRequestShowsItsSubjectAndIsOnlyForACaOfTheCluster() {
    Surveys.One client = expired(KUBELET_CLIENT);
    found.on(PLANE).of(CA).hasKey = false;
    assertThat(renewal(REQUESTS).steps())
        .map(step -> step.action().inWords())
        .anyMatch(
            it -> it.endsWith("kubelet-client.csr (O=system:nodes, CN=system:node:k8s-node4)"));

    found.on(WORKER).of(CA).publicKey = "its own";
    client.issuer = Optional.of("its own");

    assertThat(issued(renewal(REQUESTS))).doesNotContain(client.path);
  }

  @Test
  void aHostWithAnotherNameThanItsNodeIsRenewedAfterTheAdviceIsFollowed() {
    Surveys.One client = expired(KUBELET_CLIENT);
    client.name = "system:node:" + OTHER;
    found.hosts.remove(OTHER);
    String inventory = "[kube_control_plane]\nk8s-node1\n[etcd]\nk8s-node1\n[kube_node]\nk8s-node4";
    spec = Specs.of(inventory);
    assertThat(leftOut(renewal(RenewalRequest.ALL))).contains("kube_override_hostname");

    spec = Specs.of(inventory + " kube_override_hostname=" + OTHER);

    assertThat(issued(renewal(RenewalRequest.ALL))).contains(client.path);
  }

  @Test
  void withoutTheApiAnInventoryOfAliasesTakesAnyNodeNameThatNoOtherHostHas() {
    found.on(PLANE).of(KUBELET_CLIENT).name = "system:node:ip-1";
    found.on(OTHER).of(KUBELET_CLIENT).name = "system:node:ip-5";
    Surveys.One client = expired(KUBELET_CLIENT);

    client.name = "system:node:ip-4";
    assertThat(issued(revival())).contains(client.path);
    for (String taken : List.of("ip-1", "ip-5", OTHER)) {
      client.name = "system:node:" + taken;
      assertThat(issued(revival())).doesNotContain(client.path);
    }
  }
}

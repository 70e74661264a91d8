package io.kubegraft.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kubegraft.plan.grow.Planner;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.problem.Operator;
import io.kubegraft.view.Golden;
import io.kubegraft.view.plan.PlanJson;
import io.kubegraft.view.plan.PlanMarkdown;
import io.kubegraft.view.plan.PlanText;
import io.kubegraft.view.text.Look;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The operator's story, planned: read as a person reads it, and as a program does.
class PlanOfTheStoryTest {
  private final Clusters cluster = new Clusters().read();

  @Test
  void fromTheStartingClusterToThreeOfEverythingInOneGo() throws IOException {
    Golden.check(
        "plan-story-all-at-once", PlanText.render(allAtOnce(), Look.plain(), Optional.empty()));
  }

  @Test
  void twoMoreControlPlanesThatAlsoTakeWork() throws IOException {
    cluster.node("k8s-node6", 16, Map.of(), List.of());
    cluster.seen("k8s-node2", 12).seen("k8s-node3", 13);

    Golden.check(
        "plan-story-control-planes",
        PlanText.render(plan("3-add-control-plane.ini"), Look.plain(), Optional.empty()));
  }

  /// Kubelets leave the version in between out.
  @Test
  void anUpgradeOverTwoVersions() throws IOException {
    Golden.check(
        "plan-upgrade",
        PlanText.render(
            new UpgradeWorld("v1.34.2").withOldCompanions().has("v1.35.4", "v1.36.3").plan("1.36"),
            Look.plain(),
            Optional.empty()));
  }

  @ParameterizedTest
  @ValueSource(ints = {60, 80, 110})
  void itKeepsToTheWidth(int width) {
    assertThat(PlanText.render(allAtOnce(), new Look(width, false, true), Optional.empty()).lines())
        .allSatisfy(line -> assertThat(line.length()).isLessThanOrEqualTo(width));
  }

  @Test
  void itCanBeShownInAscii() {
    assertThat(PlanText.render(allAtOnce(), new Look(80, false, false), Optional.empty()))
        .matches("[\\n -~]*");
  }

  @Test
  void programsGetTheNumbersAndEtcdsWay() throws IOException {
    String printed = PlanJson.render(allAtOnce(), Operator.unknown(), Optional.empty());
    JsonNode json = new ObjectMapper().readTree(printed);

    Golden.check("plan-story-json", printed);

    assertThat(json.path("summary").toString())
        .isEqualTo(
            "{\"add\":3,\"workers\":1,\"controlPlanes\":2,\"etcdMembers\":2,\"change\":3,\"remove\":0,"
                + "\"removeWorkers\":0,\"removeControlPlanes\":0,\"removeEtcdMembers\":0}");
    assertThat(json.path("changed").toString())
        .isEqualTo("[\"k8s-node1\",\"k8s-node4\",\"k8s-node5\"]");
    assertThat(
            IntStream.range(0, json.path("etcd").size())
                .mapToObj(i -> json.path("etcd").get(i))
                .map(shape -> shape.path("voters").asInt() + "+" + shape.path("learners").asInt()))
        .containsExactly("1+0", "1+1", "2+0", "2+1", "3+0");
    assertThat(json.path("etcd").get(2).path("tolerates").asInt()).isZero();
  }

  @Test
  void reviewersGetItInThePullRequest() throws IOException {
    Golden.check(
        "plan-story-markdown",
        PlanMarkdown.render(allAtOnce(), Operator.unknown(), Optional.empty()));
  }

  private Plan allAtOnce() {
    cluster.seen("k8s-node2", 12).seen("k8s-node3", 13).seen("k8s-node6", 16);
    return plan("4-add-etcd.ini");
  }

  private Plan plan(String inventory) {
    return Planner.plan(
        Specs.example(inventory), cluster.state(), cluster.models(), Scope.everything());
  }
}

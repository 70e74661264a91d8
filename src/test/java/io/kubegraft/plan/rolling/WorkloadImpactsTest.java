package io.kubegraft.plan.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.cluster.rolling.Workload;
import io.kubegraft.cluster.rolling.WorkloadSurvey;
import io.kubegraft.cluster.value.Resources;
import io.kubegraft.plan.Clusters;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.Impact;
import io.kubegraft.plan.step.WorkloadPolicy;
import io.kubegraft.problem.Operator;
import io.kubegraft.view.plan.PlanJson;
import io.kubegraft.view.plan.PlanText;
import io.kubegraft.view.text.Look;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The workload `default/shop`, whose pods are on the workers w1 and w2.
class WorkloadImpactsTest {
  private static final Resources POD = new Resources(0, 0, 1);

  /// @param traits words that change the workload or the cluster
  private static List<Impact> impacts(
      String disturbance, int wanted, int ready, String placement, String traits) {
    Clusters cluster = new Clusters();
    cluster.node("w1", 21, Map.of(), List.of()).node("w2", 22, Map.of(), List.of());
    List<PodInfo> pods = new ArrayList<>();
    for (String node : placement.split(" ", -1)) {
      pods.add(
          new PodInfo(
              "default",
              "shop-5d-" + pods.size(),
              "id" + pods.size(),
              node,
              Optional.of(new PodInfo.Owner("ReplicaSet", "shop-5d")),
              false,
              false,
              traits.contains("claim") ? List.of("data") : List.of(),
              List.of(),
              POD,
              traits.contains("tolerant") ? Set.of("*") : Set.of(),
              Map.of(),
              traits.contains("pinned") ? Set.of(node) : Set.of(),
              List.of()));
    }
    Workload shop =
        new Workload(
            "Deployment",
            "default/shop",
            wanted,
            ready,
            "app=shop",
            !traits.contains("unprobed"),
            !traits.contains("recreate"),
            false,
            false);
    Resources room = new Resources(0, 0, traits.contains("full") ? 0 : 10);
    WorkloadSurvey found =
        new WorkloadSurvey(
            new Occupancy(pods, Map.of("w1", room, "w2", room), List.of()),
            Map.of("default/shop", shop),
            traits.contains("autoscaled") ? Set.of("default/shop") : Set.of(),
            Set.of("default/data"));
    boolean drain = disturbance.equals("drain");
    return WorkloadImpacts.of(
        new DisturbedNodes(
            drain ? List.of(Set.of("w1")) : List.of(),
            drain ? List.of() : List.of("w1"),
            disturbance.equals("rotate") ? pods : List.of(),
            traits.contains("successor")),
        cluster.state(),
        found,
        new WorkloadPolicy(
            traits.contains("surge"),
            traits.contains("accepted") ? Set.of("default/shop") : Set.of(),
            1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          drain   | 1 | 1 | w1    | -                | SINGLE_REPLICA | --surge avoids this
          drain   | 1 | 1 | w1    | surge            | SURGED         | no downtime
          drain   | 1 | 1 | w1    | surge autoscaled | SINGLE_REPLICA | an autoscaler
          drain   | 1 | 1 | w1    | surge claim      | SINGLE_REPLICA | ReadWriteOnce
          drain   | 1 | 1 | w1    | surge recreate   | SINGLE_REPLICA | strategy
          drain   | 1 | 1 | w1    | surge full       | NO_OTHER_NODE  | no other node
          drain   | 2 | 2 | w1 w1 | full             | NO_OTHER_NODE  | no other node
          drain   | 2 | 2 | w1 w1 | pinned successor | NO_OTHER_NODE  | no other node
          drain   | 2 | 2 | w1 w1 | claim            | NO_OTHER_NODE  | volume that their pods share
          drain   | 2 | 2 | w1 w1 | tolerant         | NO_OTHER_NODE  | tolerate the cordon
          drain   | 1 | 1 | w1    | surge tolerant   | NO_OTHER_NODE  | tolerate the cordon
          rotate  | 1 | 1 | w1    | -                | SINGLE_REPLICA | only pod is replaced
          drain   | 2 | 1 | w1 w2 | -                | DEGRADED       | --accept-downtime
          drain   | 2 | 1 | w1 w2 | accepted         | ACCEPTED       | may be down
          restart | 1 | 1 | w1    | -                | SINGLE_REPLICA | a few seconds
          restart | 2 | 2 | w1 w1 | -                | MOVED          | one is evicted
          restart | 2 | 2 | w1 w1 | claim            | SAME_NODE      | no pod can move
          restart | 2 | 2 | w1 w1 | full             | SAME_NODE      | no pod can move
          restart | 2 | 1 | w1 w2 | -                | DEGRADED       | only one pod is ready
          """)
  void thePlanNamesAWorkloadThatWillNotice(
      String disturbance,
      int wanted,
      int ready,
      String placement,
      String traits,
      Impact.Kind kind,
      String words) {
    assertThat(impacts(disturbance, wanted, ready, placement, traits))
        .singleElement()
        .satisfies(impact -> {
          assertThat(impact.kind()).isEqualTo(kind);
          assertThat(impact.what()).contains(words);
        });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          drain   | 2 | 2 | w1 w2 | full
          drain   | 2 | 2 | w1 w1 | -
          drain   | 2 | 2 | w1 w1 | full successor
          drain   | 1 | 0 | w1    | -
          drain   | 1 | 1 | w2    | -
          restart | 2 | 2 | w1 w2 | -
          restart | 1 | 1 | w1    | unprobed
          """)
  void itSaysNothingOfOneThatStaysUpOrIsDownAlready(
      String disturbance, int wanted, int ready, String placement, String traits) {
    assertThat(impacts(disturbance, wanted, ready, placement, traits)).isEmpty();
  }

  @Test
  void aRotationSurgesAWorkloadWhoseKubeletRestartsToo() {
    assertThat(impacts("rotate", 1, 1, "w1", "surge"))
        .extracting(Impact::kind)
        .containsExactly(Impact.Kind.SINGLE_REPLICA, Impact.Kind.SURGED);
  }

  @Test
  void theBlockHasOneLineForAllThatAreAffectedAlike() {
    Plan plan =
        RollingOrder.of(RollingOrderTest.restarts(3), _ -> true)
            .withImpacts(
                List.of(
                    new Impact(Impact.Kind.SINGLE_REPLICA, "a/web", "down"),
                    new Impact(Impact.Kind.SINGLE_REPLICA, "b/db", "down")));

    assertThat(
            PlanText.render(plan, new Look(80, false, true, Operator.unknown()), Optional.empty()))
        .contains("(one first, then in waves)", "Who will notice\n  - a/web, b/db: down\n");
    assertThat(PlanJson.of(plan, Operator.unknown(), Optional.empty()).at("/impacts/1"))
        .hasToString(
            "{\"kind\":\"single-replica\",\"name\":\"b/db\",\"outage\":true,\"what\":\"down\"}");
  }
}

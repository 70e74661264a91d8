package io.kubegraft.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.value.Health;
import io.kubegraft.diagram.Diagram;
import io.kubegraft.diagram.Group;
import io.kubegraft.diagram.Machine;
import io.kubegraft.diagram.Mermaid;
import io.kubegraft.diagram.Part;
import io.kubegraft.diagram.State;
import io.kubegraft.diagram.Svg;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.grow.Planner;
import io.kubegraft.plan.role.Grafting;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.view.DiagramText;
import io.kubegraft.view.Golden;
import io.kubegraft.view.text.Look;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The operator's story as pictures.
class DiagramOfTheStoryTest {
  private static final Optional<String> LOCAL_PROXY = Optional.of("https://127.0.0.1:6443");

  private final Clusters cluster = new Clusters().read();

  @Test
  void theStartingClusterOfThree() throws IOException {
    golden("diagram-three", Diagram.of(Specs.example("1-start.ini"), cluster.state(), LOCAL_PROXY));
  }

  @Test
  void beforeAndAfterThePlanToSix() throws IOException {
    cluster.seen("k8s-node2", 12).seen("k8s-node3", 13).seen("k8s-node6", 16);
    ClusterSpec spec = Specs.example("4-add-etcd.ini");
    Diagram now = Diagram.of(spec, cluster.state(), LOCAL_PROXY);
    Diagram after = now.after(spec, plan(spec));

    golden("diagram-to-six", now, after);
    assertThat(now.machines()).hasSize(3).allMatch(machine -> machine.state() == State.SERVING);
    assertThat(planned(after)).containsExactly("k8s-node2", "k8s-node3", "k8s-node6");
  }

  @Test
  void ofAControlPlaneThatServesOnlyItsNewMemberIsPlanned() {
    cluster.node("k8s-node2", 12, Map.of(Clusters.CONTROL_PLANE_LABEL, ""), List.of());
    Diagram now = Diagram.of(Specs.example("1-start.ini"), cluster.state(), LOCAL_PROXY);
    EtcdAction promote = new EtcdAction.Promote("etcd2", "https://10.200.70.12:2380");
    Step step = new StepList().in(Phase.WORKERS).add("k8s-node2", promote, "", List.of());
    Plan plan = new Plan(List.of(step), List.of(), List.of(), List.of(), new TreeSet<>());

    Machine machine = now.after(Specs.example("1-start.ini"), plan).machines().get(1);

    assertThat(machine.state()).isEqualTo(State.SERVING);
    assertThat(machine.parts())
        .containsExactly(
            new Part(Part.Kind.CONTROL_PLANE, State.SERVING),
            new Part(Part.Kind.ETCD_VOTER, State.PLANNED),
            new Part(Part.Kind.WORKER, State.SERVING));
  }

  @Test
  void aHostThatIsLeftOutOfThePlanIsShownAsFailedWithTheReason() {
    cluster.unreachable("k8s-node6");
    ClusterSpec spec = Specs.example("2-add-worker.ini");
    Diagram after = Diagram.of(spec, cluster.state(), LOCAL_PROXY).after(spec, plan(spec));

    assertThat(after.machines().getLast())
        .satisfies(machine -> {
          assertThat(machine.host()).isEqualTo("k8s-node6");
          assertThat(machine.state()).isEqualTo(State.FAILED);
          assertThat(machine.status()).startsWith("skipped: ").contains("no route to host");
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 60, 80, 110})
  void onATerminalItKeepsToTheWidthAndCanBeShownInAscii(int width) {
    threeControlPlanes();
    Diagram diagram = Diagram.of(Specs.example("1-start.ini"), cluster.state(), LOCAL_PROXY);

    String text = DiagramText.render(new Look(width, false, false), diagram);

    assertThat(text).matches("[\\n -~]*");
    assertThat(text.lines())
        .filteredOn(line -> line.startsWith("+") || line.startsWith("|"))
        .isNotEmpty()
        .allSatisfy(line -> assertThat(line.length()).isLessThanOrEqualTo(width));
  }

  @ParameterizedTest
  @CsvSource({
    "https://127.0.0.1:6443, through its own local proxy",
    "https://[::1]:6443, through its own local proxy",
    "https://10.200.70.11:6443, through one control plane only: 10.200.70.11:6443",
    "https://lb.example:8443, through the load balancer lb.example:8443",
    ", It is not known how",
  })
  void howWorkersReachTheApiFollowsFromWhereKubeProxyAsks(@Nullable String server, String words) {
    Diagram diagram =
        Diagram.of(Specs.example("1-start.ini"), cluster.state(), Optional.ofNullable(server));

    assertThat(diagram.access().inWords()).contains(words);
  }

  @Test
  void aControlPlaneWhoseEtcdDoesNotAnswerIsNotHealthyThoughItsNodeIsReady() {
    cluster.members.clear();
    cluster.member("etcd1", 11, false, new Health.Unhealthy("connection refused"));

    Machine machine =
        Diagram.of(Specs.example("1-start.ini"), cluster.state(), LOCAL_PROXY).machines().get(0);

    assertThat(machine.state()).isEqualTo(State.FAILED);
    assertThat(machine.status()).isEqualTo("Ready; etcd is unhealthy (connection refused)");
  }

  @Test
  void nineMachinesAreDrawnOneByOneAndOneThatIsSilentIsSeen() throws IOException {
    threeControlPlanes();
    for (int i = 6; i <= 9; i++) {
      cluster.node(
          "k8s-node" + i,
          10 + i,
          Map.of(),
          List.of(),
          i == 8 ? new Health.Unknown("Kubelet stopped posting node status.") : Health.healthy());
    }

    Diagram diagram = Diagram.of(Specs.example("1-start.ini"), cluster.state(), LOCAL_PROXY);

    golden("diagram-nine", diagram);
    assertThat(diagram.workers()).hasSize(6).allMatch(Group::isOne);
  }

  @Test
  void ofThreeHundredWorkersThoseThatAreAlikeAreOneAndTheOthersStayVisible() throws IOException {
    threeControlPlanes();
    cluster.nodes.remove("k8s-node4");
    cluster.nodes.remove("k8s-node5");
    for (int i = 17; i <= 316; i++) {
      Health ready =
          i == 99 ? new Health.Unhealthy("NotReady: PLEG is not healthy") : Health.healthy();
      cluster.node(
          "k8s-worker" + i,
          i % 250,
          Map.of(),
          i == 316 ? List.of(Grafting.TAINT) : List.of(),
          ready);
    }

    Diagram diagram = Diagram.of(Specs.example("1-start.ini"), cluster.state(), LOCAL_PROXY);

    golden("diagram-three-hundred", diagram);
    assertThat(diagram.workers())
        .extracting(Group::name)
        .containsExactly("k8s-worker17 … k8s-worker315", "k8s-worker99", "k8s-worker316");
  }

  private void threeControlPlanes() {
    for (int i = 2; i <= 3; i++) {
      cluster.node(
          "k8s-node" + i,
          10 + i,
          Map.of(Clusters.CONTROL_PLANE_LABEL, ""),
          List.of(Clusters.CONTROL_PLANE_LABEL + ":NoSchedule"));
      cluster.server("k8s-node" + i, 10 + i, cluster.endpoints);
      cluster.member("etcd" + i, 10 + i);
    }
  }

  private Plan plan(ClusterSpec spec) {
    return Planner.plan(spec, cluster.state(), cluster.models(), Scope.everything());
  }

  private static List<String> planned(Diagram diagram) {
    return diagram.machines().stream()
        .filter(machine -> machine.state() == State.PLANNED)
        .map(Machine::host)
        .toList();
  }

  private static void golden(String name, Diagram... diagrams) throws IOException {
    Golden.check(name + ".svg", Svg.render(diagrams));
    Golden.check(name + ".mmd", Mermaid.render(diagrams));
    Golden.check(name, DiagramText.render(Look.plain(), diagrams));
  }
}

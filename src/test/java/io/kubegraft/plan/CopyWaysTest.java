package io.kubegraft.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.host.Reach;
import io.kubegraft.plan.grow.Planner;
import io.kubegraft.plan.node.CopyWays;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Action.Prepare;
import io.kubegraft.plan.step.Note;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Whether the donor reaches the newcomer is said before anything is copied.
class CopyWaysTest {
  private static final String[] WORKERS = {
    "k8s-node4 ip=10.200.70.14", "k8s-node6 ip=10.200.70.16", "k8s-node7 ip=10.200.70.17"
  };
  private final Clusters cluster = new Clusters().seen("k8s-node6", 16).seen("k8s-node7", 17);

  private Plan plan() {
    return Planner.plan(
        Specs.workers(WORKERS), cluster.state(), cluster.models(), Scope.everything());
  }

  @Test
  void newcomersAreTriedAtTheKubeletsPort() {
    assertThat(CopyWays.endpoints(Specs.workers(WORKERS), cluster.state(), Scope.everything()))
        .containsExactly("10.200.70.16:10250", "10.200.70.17:10250");
  }

  @ParameterizedTest
  @EnumSource(
      value = Reach.class,
      names = {"SILENT", "NO_WAY"})
  void aWayThatIsClosedIsSaid(Reach reach) {
    cluster.seen(
        "k8s-node4",
        14,
        facts -> {
          facts.reaches.put("10.200.70.16:10250", reach);
          facts.reaches.put("10.200.70.17:10250", Reach.REFUSED);
        });

    assertThat(plan().notes())
        .contains(
            new Note(
                "k8s-node4 can't reach k8s-node6 on port 10250, the kubelet's (a firewall?). Until it"
                    + " can, binaries and images are relayed through this machine, which is slower"));
  }

  /// Nobody listens there yet, or something does: the packets arrive.
  @ParameterizedTest
  @EnumSource(
      value = Reach.class,
      names = {"OPEN", "REFUSED"})
  void anOpenWayIsNoMatter(Reach reach) {
    cluster.seen("k8s-node4", 14, facts -> facts.reaches.put("10.200.70.16:10250", reach));

    assertThat(plan().notes())
        .extracting(Note::text)
        .noneMatch(text -> text.contains("10250, the"));
  }

  @Test
  void aFirewallThatIsTurnedOffBeforehandIsNoMatter() {
    cluster.seen("k8s-node4", 14, facts -> facts.reaches.put("10.200.70.16:10250", Reach.SILENT));
    cluster.seen("k8s-node6", 16, facts -> facts.firewalls = List.of("ufw"));

    assertThat(plan().steps())
        .anyMatch(step -> step.action() instanceof Prepare prepare && CopyWays.opens(prepare));
    assertThat(plan().notes())
        .extracting(Note::text)
        .noneMatch(text -> text.contains("10250, the"));
  }
}

package io.kubegraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cli.option.PlanningCommand;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.run.SmallPlans;
import io.kubegraft.session.Stops;
import java.util.List;
import org.junit.jupiter.api.Test;

class UpgradeCommandTest {
  private static final String INVENTORY = "-i examples/4-add-etcd.ini";

  private final PlanningCommand command =
      CommandParsing.parse(
          List.of(
              ("upgrade --to 1.37 --artifacts releases --until 2999-01-31T06:00+01:00 --pause -l kube_node "
                      + INVENTORY)
                  .split(" ")),
          List.of());
  private final Stops stops = command.request().operation().stops();
  private final Plan plan =
      SmallPlans.of(
          new StepList()
              .in(Phase.PAUSE)
              .add("k8s-node1", new UpgradeAction.Pause("v1.37.2"), "", List.of()));

  @Test
  void theCommandThatContinuesNamesThePatchReleaseAndNotTheWindowThatHasClosed() {
    assertThat(stops.goesOn().apply(plan).inWords(command.operator()))
        .startsWith(
            "kubegraft upgrade --artifacts releases --pause --to 1.37.2 --limit 'kube_node' "
                + INVENTORY);
  }

  @Test
  void thePlanSaysHowTheTimeWasUnderstood() {
    assertThat(stops.toldIn(plan).notes())
        .extracting(Note::text)
        .anyMatch(note -> note.contains("2999-01-31 06:00:00 +01:00"));
  }
}

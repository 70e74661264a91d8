package io.kubegraft.story;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Of the stories that would take too long together, those whose turn it is. A class is told whole,
/// because its stories follow from one another; of a class that is in no group, two stories are
/// told. Turns follow the days: every story is told within two weeks.
///
/// `-Dkubegraft.stories=all` tells all of them, and `-Dkubegraft.stories=N` those of turn N.
final class Rotating implements ExecutionCondition {
  private static final String PROPERTY = "kubegraft.stories";

  /// @param atOnce how many are told in one turn
  record Group(int atOnce, List<String> stories) {
    boolean isItsTurn(String story, long turn) {
      return Math.floorMod(stories.indexOf(story) - turn * atOnce, (long) stories.size()) < atOnce;
    }
  }

  /// Those of the first take ten minutes each, and more. One of each group is told in a turn: on a
  /// machine that must build the lab first, more would not end in time.
  static final List<Group> CLASSES =
      List.of(
          new Group(
              1,
              List.of(
                  "AbsentHostsIT",
                  "BehindKeepalivedIT",
                  "CutOffLearnersIT",
                  "CutOffRunsIT",
                  "EtcdServiceUpgradeIT",
                  "GrowAllAtOnceIT$ThenItIsUpgraded",
                  "GrowAllAtOnceIT$ThenItShrinks",
                  "GrowAllAtOnceIT$ThenTheQuorumIsLost",
                  "GrowFaultsIT",
                  "GrowInStepsIT",
                  "KilledEverywhereIT",
                  "KubeadmUpgradeIT",
                  "OtherClustersIT",
                  "ReplaceIT")),
          new Group(
              1,
              List.of(
                  "AdvisedReadsIT",
                  "BadHostsIT",
                  "BlockedPodsIT",
                  "CheckAndTrustIT",
                  "CloudDonorIT",
                  "ClusterLimitsIT",
                  "DataLostIT",
                  "ExistingContainerdIT",
                  "FromADeskIT",
                  "GrowAllAtOnceIT$ThenOneIsDown",
                  "SiblingsIT",
                  "TwoWorkersIT",
                  "UnlikeMachinesIT")));

  static Stream<String> classes() {
    return CLASSES.stream().flatMap(group -> group.stories().stream());
  }

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    String asked = System.getProperty(PROPERTY, "");
    Class<?> story = context.getRequiredTestClass();
    String name = story.getName().substring(story.getPackageName().length() + 1);
    Optional<Group> ofClasses =
        CLASSES.stream().filter(group -> group.stories().contains(name)).findAny();
    if (context.getTestMethod().isEmpty() != ofClasses.isPresent() || asked.equals("all")) {
      return ConditionEvaluationResult.enabled("all stories are told");
    }
    long turn =
        asked.isEmpty() ? LocalDate.now(ZoneOffset.UTC).toEpochDay() : Long.parseLong(asked);
    String said = "turn " + turn + " (-D" + PROPERTY + "=" + turn + ", or =all)";
    boolean now =
        ofClasses
            .map(group -> group.isItsTurn(name, turn))
            .orElseGet(() ->
                new Group(2, stories(story))
                    .isItsTurn(context.getRequiredTestMethod().getName(), turn));
    return now
        ? ConditionEvaluationResult.enabled(said)
        : ConditionEvaluationResult.disabled("not in " + said);
  }

  private static List<String> stories(Class<?> of) {
    return Arrays.stream(of.getDeclaredMethods())
        .filter(method -> method.isAnnotationPresent(Test.class))
        .map(method -> method.getName())
        .sorted(Comparator.naturalOrder())
        .toList();
  }
}

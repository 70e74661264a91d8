package io.kubegraft.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.cli.OwnProgram;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.PlanFingerprint;
import io.kubegraft.plan.PlannedStory;
import io.kubegraft.problem.Operator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What a saved plan keeps, and when it still fits.
@Timeout(120)
class SavedPlanTest {
  private static final PlannedStory ONE = PlannedStory.workers(1);
  private static final PlannedStory TWO = PlannedStory.workers(2);
  private static final List<String> COMMAND = List.of("plan", "--inventory", "hosts.ini");

  @TempDir private Path folder;

  @Test
  void whatWasSavedIsReadBack() throws Exception {
    SavedPlan saved = SavedPlan.of(ONE.plan(), "ca", COMMAND);

    assertThat(SavedPlan.read(saved.json())).isEqualTo(saved);
  }

  @Test
  void aPlanThatIsNotWholeIsNone() {
    String text = SavedPlan.of(ONE.plan(), "ca", COMMAND).json().strip();

    for (int end = 0; end < text.length(); end += 7) {
      String part = text.substring(0, end);
      assertThatThrownBy(() -> SavedPlan.read(part))
          .as(part)
          .isInstanceOf(SavedPlan.UnusableException.class);
    }
    assertThatThrownBy(() -> SavedPlan.read(text.replace("\"content\"", "\"c\"")))
        .isInstanceOf(SavedPlan.UnusableException.class);
  }

  /// Sets and maps have another order in each process.
  @Test
  void thePlanOfAnotherProcessIsTheSamePlan() throws InterruptedException {
    for (String story : List.of("allAtOnce", "workers", "removal")) {
      try (OwnProgram one = OwnProgram.start(folder, List.of(), Map.of(), Digesting.class, story);
          OwnProgram other =
              OwnProgram.start(folder, List.of(), Map.of(), Digesting.class, story)) {
        assertThat(one.await()).as(one.said()).isZero();
        assertThat(other.await()).as(other.said()).isZero();
        assertThat(one.said()).contains("[Item[id=").isEqualTo(other.said());
      }
    }
  }

  /// Prints what of a plan is compared.
  static final class Digesting {
    private Digesting() {}

    public static void main(String[] arguments) {
      PlannedStory story =
          switch (arguments[0]) {
            case "allAtOnce" -> PlannedStory.allAtOnce();
            case "workers" -> PlannedStory.workers(3);
            default -> PlannedStory.removal();
          };
      PlanFingerprint fingerprint = SavedPlan.fingerprint(story.plan());
      System.out.println(fingerprint.steps());
    }
  }

  @Test
  void thePlanThatComesToTheSameIsCarriedOut() {
    assertThatCode(() -> saved(ONE).demand(ONE.plan(), cluster(ONE))).doesNotThrowAnyException();
  }

  @Test
  void aPlanThatNoLongerFitsIsRefusedWithWhatDiffersAndTheCommandThatSavesANewOne() {
    assertThatThrownBy(() -> saved(ONE).demand(TWO.plan(), cluster(TWO)))
        .isInstanceOfSatisfying(
            RefusedException.class,
            refused ->
                assertThat(refused.problem().inWords(Operator.unknown()))
                    .contains(
                        "new: k8s-node21: 8 steps",
                        "Nothing was changed",
                        "Next: kubegraft plan --inventory hosts.ini --out plan.json"));
  }

  @Test
  void lessThanWasSavedIsNotTheSameEither() {
    Plan done = new Plan(List.of(), List.of(), List.of(), List.of(), new java.util.TreeSet<>());

    assertThatThrownBy(() -> saved(ONE).demand(done, cluster(ONE)))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("no longer needed: k8s-node20: 8 steps");
  }

  @Test
  void aPlanForAnotherClusterIsRefusedThoughItsStepsAreTheSame() {
    AgreedPlan other = planning(SavedPlan.of(ONE.plan(), "another", COMMAND));

    assertThatThrownBy(() -> other.demand(ONE.plan(), cluster(ONE)))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("is for another cluster: its CA is another");
  }

  @Test
  void itIsWrittenForItsOwnerAloneOverAnOlderOneAndLeavesNothingBeside() throws IOException {
    PlanFile file = new PlanFile(folder.resolve("plan.json"));
    file.save(ONE.plan(), "ca", COMMAND);
    file.check();

    file.save(TWO.plan(), "ca", COMMAND);

    assertThat(file.read().fingerprint()).isEqualTo(SavedPlan.fingerprint(TWO.plan()));
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file.path())))
        .isEqualTo("rw-------");
    assertThat(folder).isDirectoryContaining(path -> path.equals(file.path()));
    try (var all = Files.list(folder)) {
      assertThat(all).hasSize(1);
    }
  }

  @Test
  void itIsNeverWrittenOverSomethingElse() throws IOException {
    Path inventory = Files.writeString(folder.resolve("hosts.ini"), "[all]\n");

    assertThatThrownBy(() -> new PlanFile(inventory).check())
        .isInstanceOf(InputException.class)
        .hasMessageContaining("it exists, and is not a saved plan");
    assertThatThrownBy(() -> new PlanFile(folder).check())
        .hasMessageContaining("it is a directory");
    assertThatThrownBy(() -> new PlanFile(folder.resolve("no/plan.json")).check())
        .hasMessageContaining("there is no directory");
  }

  private static AgreedPlan saved(PlannedStory story) {
    return planning(SavedPlan.of(story.plan(), story.state().settings().caFingerprint(), COMMAND));
  }

  private static AgreedPlan planning(SavedPlan saved) {
    return new AgreedPlan(new PlanFile(Path.of("plan.json")), saved, "kubegraft apply plan.json");
  }

  private static String cluster(PlannedStory story) {
    return story.state().settings().caFingerprint();
  }
}

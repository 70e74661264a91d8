package io.kubegraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cli.option.CommandLineText;
import io.kubegraft.cli.option.SaveOptions;
import io.kubegraft.plan.PlannedStory;
import io.kubegraft.session.ExitCode;
import io.kubegraft.session.PlanFile;
import io.kubegraft.session.SavedPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.ParseResult;

/// `apply FILE` up to where it connects: a file that can't be used has an answer of its own, with
/// the next command, and no host is contacted.
@Timeout(60)
class SavedPlanCommandTest {
  @TempDir private Path folder;
  private final CountingPort door = new CountingPort();
  private Path inventory;
  private Path file;

  @BeforeEach
  void aSavedPlan() throws IOException {
    inventory =
        Files.writeString(
            folder.resolve("hosts.ini"),
            """
            [kube_control_plane]
            k8s-node1
            [etcd]
            k8s-node1
            [kube_node]
            k8s-node4
            [all:vars]
            ansible_host=127.0.0.1
            ansible_port=%d
            ansible_user=root
            """
                .formatted(door.port()));
    file = folder.resolve("plan.json");
    save("plan", "--inventory", inventory.toString(), "--timeout", "1");
  }

  @AfterEach
  void shutTheDoor() {
    door.close();
  }

  @Test
  void aSavedPlanConnectsToTheClusterOfItsInventory() {
    Cli ran = Cli.run("apply", file.toString());

    assertThat(ran.exit()).as(ran.err()).isEqualTo(ExitCode.REFUSED);
    assertThat(ran.complaint())
        .contains("kubegraft can't log in to any control plane", "-i " + inventory);
    assertThat(door.knocks()).isPositive();
  }

  @Test
  void aSavedRemovalDoesToo() throws IOException {
    save("remove", "k8s-node4", "--plan", "--inventory", inventory.toString(), "--timeout", "1");

    Cli ran = Cli.run("apply", file.toString());

    assertThat(ran.exit()).as(ran.err()).isEqualTo(ExitCode.REFUSED);
    assertThat(door.knocks()).isPositive();
  }

  @Test
  void theFileAfterTheBrowsersOptionIsNoPort() {
    Cli ran = Cli.run("apply", "--web", file.toString());

    assertThat(ran.exit()).as(ran.err()).isEqualTo(ExitCode.REFUSED);
    assertThat(door.knocks()).isPositive();
  }

  @Test
  void aFileThatIsNotThereIsNamedWithTheCommandThatSavesOne() {
    refused(
        Cli.run("apply", folder + "/none.json"),
        "there is no saved plan",
        "kubegraft plan -i INVENTORY --out " + folder + "/none.json");
  }

  @Test
  void anInventoryIsNoSavedPlanAndTheCommandForItIsNamed() {
    refused(
        Cli.run("apply", inventory.toString()),
        "is not a saved plan",
        "kubegraft apply -i " + inventory);
  }

  @Test
  void aDamagedPlanIsNamedAsOne() throws IOException {
    String text = Files.readString(file);
    Files.writeString(file, text.substring(0, text.length() / 2));

    refused(Cli.run("apply", file.toString()), "is corrupt", "--out " + file);
  }

  @Test
  void thePlanOfAnotherVersionIsMadeAnewByTheSameCommand() throws IOException {
    String text = Files.readString(file);
    Files.writeString(file, text.replace(SavedPlan.ownVersion(), "kubegraft 0.0.1"));

    refused(
        Cli.run("apply", file.toString()),
        "was saved by kubegraft 0.0.1, and this is kubegraft ",
        "kubegraft plan --inventory " + inventory + " --timeout 1 --out " + file);

    Files.writeString(file, text.replace("\"format\": 1", "\"format\": 2"));
    refused(Cli.run("apply", file.toString()), "in another format");
  }

  @ParameterizedTest
  @CsvSource({
    "--limit k8s-node4, --limit",
    "-i hosts.ini, --inventory",
    "--accept-even, --accept-even",
    "--donor k8s-node4, --donor"
  })
  void whatIsPlannedIsNotSaidAgain(String words, String named) {
    String[] all = ("apply " + file + " " + words).split(" ");

    refused(Cli.run(all), named + " can't be used with a saved plan", "kubegraft apply " + file);
  }

  @Test
  void valuesOfVariablesAreNotSavedAndAskedForAgain() throws IOException {
    ParseResult parsed =
        Main.commandLine()
            .parseArgs(
                "plan",
                "-i",
                inventory.toString(),
                "-T",
                "1",
                "-e",
                "secret=hunter2",
                "-b",
                "--out",
                file.toString())
            .subcommand();
    List<String> words = CommandLineText.words(parsed, SaveOptions::saysWhatIsPlanned);
    assertThat(words)
        .containsExactlyInAnyOrder(
            "plan",
            "--inventory",
            inventory.toString(),
            "--timeout",
            "1",
            "--extra-vars",
            "…",
            "--become");
    save(words.toArray(String[]::new));
    assertThat(Files.readString(file)).doesNotContain("hunter2");

    refused(
        Cli.run("apply", file.toString()),
        "the values of -e are not in",
        "kubegraft apply " + file + " -e …");
    Cli ran = Cli.run("apply", file.toString(), "-e", "secret=hunter2");
    assertThat(ran.exit()).as(ran.err()).isEqualTo(ExitCode.REFUSED);
    assertThat(door.knocks()).isPositive();
  }

  @Test
  void aPlanThatCannotBeSavedIsToldBeforeAnythingIsConnectedTo() {
    refused(
        Cli.run("plan", "-i", inventory.toString(), "--out", inventory.toString()),
        "it exists, and is not a saved plan");
    refused(
        Cli.run("remove", "k8s-node4", "-i", inventory.toString(), "--out", file.toString()),
        "--out saves a plan, and needs --plan",
        "kubegraft remove k8s-node4 --plan --out FILE -i " + inventory);
  }

  private void save(String... command) {
    new PlanFile(file).save(PlannedStory.workers(1).plan(), "ca", List.of(command));
  }

  private void refused(Cli ran, String... said) {
    assertThat(ran.exit()).as(ran.err()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(ran.complaint()).startsWith("Error: ").contains(said);
    assertThat(door.knocks()).isZero();
  }
}

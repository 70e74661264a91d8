package io.kubegraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cli.option.PlanningCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/// Every command that changes something has the same options, and acts on each: a value that can't
/// work is refused before any host is contacted.
class CommonOptionsTest {
  private static final String BACKUP =
      "src/test/resources/format-1.tar.gpg --password-file FOLDER/password";

  private static final List<String> COMMANDS =
      List.of(
          "apply",
          "create",
          "remove cp",
          "replace cp cp",
          "endpoint api.example.org",
          "upgrade --to 1.36",
          "reboot",
          "reconfigure",
          "certs renew",
          "certs rotate ca",
          "backup --into FOLDER --password-file FOLDER/password",
          "defrag",
          "reset",
          "restore " + BACKUP,
          "recover");

  static Stream<Arguments> commandsAndOptions() {
    return COMMANDS.stream()
        .flatMap(command ->
            Stream.of(
                Arguments.of(
                    command + " --break-lock -o json --web 99999", "there is no port 99999"),
                Arguments.of(
                    command + " --probe http://127.0.0.1:1/",
                    "fails before the run: can't connect"),
                Arguments.of(command + " --probe ftp://shop", "expected a URL"),
                Arguments.of(
                    (command.equals("apply") ? "plan" : command + " --plan") + " --out FOLDER",
                    "the plan can't be saved")));
  }

  @ParameterizedTest
  @MethodSource("commandsAndOptions")
  void noneIsAcceptedAndThenIgnored(String typed, String refusal, @TempDir Path folder)
      throws IOException {
    Files.writeString(folder.resolve("password"), "secret");
    Files.writeString(
        folder.resolve("i.ini"),
        "[kube_control_plane]\ncp ansible_host=127.0.0.1 ansible_port=1\n[etcd]\ncp\n[kube_node]\ncp\n");

    Cli cli = Cli.run((typed + " -i FOLDER/i.ini").replace("FOLDER", folder.toString()).split(" "));

    assertThat(cli.complaint() + cli.out()).contains(refusal);
    assertThat(cli.exit()).isEqualTo(3);
  }

  @Test
  void theTableHasEveryCommandThatTakesALock() {
    assertThat(all(Main.commandLine()))
        .filteredOn(command -> command.getCommandSpec().findOption("--break-lock") != null)
        .hasSameSizeAs(COMMANDS)
        .allMatch(command ->
            command.getCommand() instanceof PlanningCommand
                || command.getCommand() instanceof ApplyCommand);
  }

  private static Stream<CommandLine> all(CommandLine command) {
    return Stream.concat(
        Stream.of(command),
        command.getSubcommands().values().stream().distinct().flatMap(CommonOptionsTest::all));
  }
}

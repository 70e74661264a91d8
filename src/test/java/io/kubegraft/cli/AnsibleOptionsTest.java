package io.kubegraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.session.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Every option of `ansible-playbook` works, is ignored, or is refused with its equivalent.
class AnsibleOptionsTest {
  /// The options of ansible-core 2.14 to 2.19, except `--help` and `--version`.
  private static final String OPTIONS =
      """
      --ask-vault-password|--ask-vault-pass|-J|--become-password-file f|--become-pass-file f
      --connection-password-file f|--conn-pass-file f|--flush-cache|--force-handlers|--list-hosts
      --list-tags|--list-tasks|--skip-tags a|--start-at-task a|--step|--syntax-check|--vault-id a
      --vault-password-file f|--vault-pass-file f|-C|--check|-D|--diff|-K|--ask-become-pass|-M a
      --module-path a|-e a=b|--extra-vars a=b|-f 5|--forks 5|--inventory f|--inventory-file f|-k
      --ask-pass|-l a|--limit a|-t a|--tags a|-v|-vvv|--verbose|--private-key f|--key-file f
      --scp-extra-args -l|--sftp-extra-args -f|--ssh-common-args -4|--ssh-extra-args=-4|-T 5
      --timeout 5|-c ssh|-c local|--connection winrm|-u a|--user a|--become-method sudo
      --become-method su|--become-user=root|--become-user admin|-b|--become
      """;

  @TempDir Path directory;

  /// The inventory does not exist, so no command gets as far as a host.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "plan",
        "apply",
        "status",
        "check",
        "remove n1",
        "reboot",
        "reconfigure",
        "upgrade --to 1.37",
        "backup",
        "certs",
        "certs renew",
        "defrag",
        "recover",
        "verify"
      })
  void noOptionIsUnknown(String command) {
    String inventory = directory.resolve("missing.ini").toString();
    for (String option : Pattern.compile("[|\n]").splitAsStream(OPTIONS).toList()) {
      Cli ran = Cli.run((command + " -i " + inventory + " " + option).split(" "));

      assertThat(ran.exit()).as(option).isEqualTo(ExitCode.BAD_INPUT);
      assertThat(ran.complaint())
          .as(option)
          .doesNotContain("Unknown option", "there is no option", "Unmatched argument");
    }
  }

  @Test
  void theOptionsThatKubesprayRecommendsAreAccepted() throws IOException {
    Path inventory = Files.writeString(directory.resolve("hosts.ini"), "[kube_node\n");

    Cli ran =
        Cli.run(
            ("apply --become --become-user=root --flush-cache -c ssh --inventory-file "
                    + inventory
                    + " -vvv")
                .split(" "));

    assertThat(ran.complaint()).as("it got as far as the inventory").contains("hosts.ini:1");
  }

  @ParameterizedTest
  @CsvSource({
    "--ssh-common-args=-4, export ANSIBLE_SSH_COMMON_ARGS=",
    "--become-pass-file=f, export ANSIBLE_BECOME_PASSWORD_FILE=",
    "--list-hosts, kubegraft plan -i hosts.ini",
    "--become-user=admin, other than root",
    "--connection=local, ansible_connection=local"
  })
  void anUnsupportedOptionIsRefusedWithItsEquivalent(String option, String advice) {
    assertThat(Cli.run("apply", "-i", "hosts.ini", option).complaint()).contains(advice);
  }
}

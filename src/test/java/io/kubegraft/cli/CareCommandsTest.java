package io.kubegraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CareCommandsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          backup                                               | 3 | specify where to write the backup
          backup --into pom.xml                                | 3 | is not a writable directory
          backup --into /not/mounted/backups                   | 3 | /not/mounted is not a writable directory
          backup --into target --keep 0                        | 3 | must be 1 or more
          backup --into target                                 | 3 | no terminal to ask
          backup --into target --password-file /dev/null       | 3 | one line of text
          backup --into target --password-file /dev/zero       | 3 | one line of text
          backup --into target --recipient pom.xml             | 3 | no OpenPGP key
          backup --into target --key pom.xml                   | 3 | only decrypts one
          backup --into target --verify pom.xml                | 3 | only reads an existing backup
          backup --verify pom.xml --password-file pom.xml      | 4 | is not a kubegraft backup
          restore docs                                         | 3 | is a directory
          restore pom.xml --yes                                | 3 | --yes
          restore pom.xml --password-file pom.xml --accept-rotated all | 3 | there is no key all
          recover --backup pom.xml --password-file pom.xml     | 4 | is not a kubegraft backup
          reconfigure --only kubelet_max_pod                   | 3 | did you mean kubelet_max_pods
          reconfigure --only kube_pods_subnet                  | 3 | in a live cluster
          reconfigure -e kubelet_max_pods=many                 | 3 | must be a whole number
          reboot k8s-nod4                                      | 3 | matches no host
          reboot --max-unavailable 0                                   | 3 | must be 1 or more
          reboot --run patch&&/sbin/reboot                     | 3 | must not reboot
          """)
  void whatCannotWorkIsRefusedBeforeAnyHostIsContacted(
      String typed, int exit, String answer, @TempDir Path folder) throws IOException {
    Path inventory =
        Files.writeString(
            folder.resolve("i.ini"),
            "[kube_control_plane]\ncp ansible_host=127.0.0.1 ansible_port=1\n[etcd]\ncp\n[kube_node]\ncp\n");
    Cli cli = Cli.run((typed + " -i " + inventory).split(" "));

    assertThat(cli.complaint()).contains(answer);
    assertThat(cli.exit()).isEqualTo(exit);
  }

  /// The file was written by the first release that had backups, with the password `secret`.
  @ParameterizedTest
  @ValueSource(strings = {"secret", "secret\nmore\n", "\uFEFFsecret\r\n"})
  void aBackupOfFormatOneOpensHoweverItsPasswordWasSaved(String text, @TempDir Path folder)
      throws IOException {
    Cli cli =
        Cli.run(
            "backup",
            "--verify",
            "src/test/resources/format-1.tar.gpg",
            "-o",
            "json",
            "--password-file",
            Files.writeString(folder.resolve("password"), text).toString());

    assertThat(new ObjectMapper().readTree(cli.out()).at("/nodes/0").asText())
        .as(cli.err())
        .isEqualTo("cp");
  }
}

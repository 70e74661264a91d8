package io.kubegraft.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.inventory.InventoryReader;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The program is started in a folder, with relative paths and a narrow terminal. The line that it
/// advises is run by a shell in the same folder.
class CopiedCommandsTest {
  private static final String FILE = "the site's hosts/of the second data centre.ini";
  private static final String HOSTS = "[kube_control_plane]\nm1\n[kube_node]\nw1\n";

  @TempDir private Path folder;

  @Test
  void theCommandReplacesASignThatOnlyLooksRight() throws Exception {
    Path file = put(FILE, HOSTS.replace("w1", "w–1"));

    sh(advised("plan", "-i", FILE));

    assertThat(file).hasContent(HOSTS.replace("w1", "w-1"));
  }

  @Test
  void theCommandConvertsTheEncoding() throws Exception {
    String text = HOSTS + "[all:vars]\nplace=первая стойка в серверной\n";
    Path file = Files.write(put(FILE, ""), text.getBytes(Charset.forName("windows-1251")));

    sh(advised("plan", "-i", FILE));

    assertThat(Files.readString(file)).isEqualTo(text);
  }

  @Test
  void theCommandRenamesTheFile() throws Exception {
    put(FILE, "all:\n  hosts:\n    m1:\n");

    sh(advised("plan", "-i", FILE));

    assertThat(folder.resolve(FILE.replace(".ini", ".yml"))).exists();
  }

  @Tag("integration")
  @Test
  void theCommandShowsTheHostsOfAllSources() throws Exception {
    assumeTrue(sh("command -v ansible-inventory || :").contains("/"), "no Ansible");
    put(FILE, HOSTS);
    put("more hosts", "[kube_node]\nw2\n");

    assertThat(sh(advised("plan", "-i", FILE, "-i", "more hosts", "--limit", "w3")))
        .contains("--w1", "--w2");
  }

  @Test
  void aConversionNeverWritesOverItsSource() throws Exception {
    put("hosts.yml", "_meta:\n  hostvars: {}\n");

    assertThat(advised("plan", "-i", "hosts.yml")).contains("> hosts-2.yml");
  }

  @Test
  void sshByHandGoesTheWayThatTheInventoryNames() throws Exception {
    put("my ssh.cfg", "Host w1\n  HostName 192.0.2.7\n");
    put("my.key", "");
    String line =
        byHand(
            """
            ansible_ssh_args=-C -F "my ssh.cfg" -o ControlMaster=auto -o Port=2022 -l deploy -i my.key
            ansible_ssh_common_args=-o ProxyCommand="/usr/bin/ssh -W %h:%p gate"
            """);

    // With -G ssh only says what it would do.
    assertThat(sh(line.replaceFirst("^ssh", "ssh -G")))
        .contains("hostname 192.0.2.7\n", "port 2022\n", "user deploy\n", "identityfile my.key\n")
        .contains("proxycommand /usr/bin/ssh -W %h:%p gate\n");
  }

  @Test
  void aProxyCommandThatMayHoldAPasswordIsNotShown() throws Exception {
    assertThat(byHand("ansible_ssh_common_args=-o ProxyCommand='sshpass -p secret ssh gate'\n"))
        .doesNotContain("secret");
  }

  private String byHand(String variables) throws IOException {
    Path file = put(FILE, HOSTS + "[all:vars]\n" + variables);
    var logins = new SshOptions().byHand(InventoryReader.read(List.of(file), List.of()));
    return Next.on("w1", "true")
        .inWords(new Operator(logins, Optional.empty(), "", Optional.empty()));
  }

  /// The last line before `More:`.
  private String advised(String... args) throws Exception {
    List<String> line =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
    line.addAll(List.of(args));
    List<String> said = run(line, 3).lines().toList();
    assertThat(said.getLast()).startsWith("More:");
    return said.get(said.size() - 2).replaceFirst("^Next:", "");
  }

  private String sh(String command) throws Exception {
    return run(List.of("sh", "-c", command), 0);
  }

  private String run(List<String> line, int exit) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder(line).directory(folder.toFile()).redirectErrorStream(true);
    builder.environment().put("COLUMNS", "40");
    builder.environment().put("LC_ALL", "C.UTF-8");
    Process process = builder.start();
    process.getOutputStream().close();
    String said = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as("%s: %s", line.getLast(), said).isEqualTo(exit);
    return said;
  }

  private Path put(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.resolveSibling(""));
    return Files.writeString(file, text);
  }
}

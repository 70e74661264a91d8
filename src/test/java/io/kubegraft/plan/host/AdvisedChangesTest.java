package io.kubegraft.plan.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.observe.host.HostProbe;
import io.kubegraft.observe.host.LocalHost;
import io.kubegraft.problem.Operator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Commands that we advise and that change a host are run as they are shown, on files under a
/// scratch folder; what would change this machine does nothing, or the same there.
class AdvisedChangesTest {
  @TempDir private Path root;

  @BeforeEach
  void aHost() throws IOException {
    for (String program : List.of("update-grub", "grub2-mkconfig", "reboot", "setenforce")) {
      tool(program, "exit 0");
    }
    tool("ssh", "shift; exec sh -c \"$*\"");
    tool("hostnamectl", "echo \"$2\" >" + root + "/proc/sys/kernel/hostname");
    tool(
        "systemd-machine-id-setup",
        "echo 0123456789abcdef0123456789abcdef >" + root + "/etc/machine-id");
  }

  private void tool(String name, String script) throws IOException {
    Path file = put("/bin/" + name, "#!/bin/sh\n" + script + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private Path put(String path, String text) throws IOException {
    Path file = root.resolve(path.substring(1));
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  /// Runs what is printed below the row.
  private void follow(FitnessRow row) {
    assertThat(row.verdict()).isInstanceOf(Verdict.Unfit.class);
    String line = row.next().inWords(Operator.unknown()).lines().findFirst().orElseThrow();
    assertThat(line).startsWith("ssh ");
    new LocalHost("sh")
        .rooted(root)
        .must("PATH=" + root + "/bin:$PATH\n" + line, Duration.ofSeconds(20));
  }

  private FitnessRow row(String check, Consumer<Sample> donor, Consumer<Sample> spoil) {
    Expectations bare = Expectations.bare("k8s-node6");
    return Fitness.judge(
            Sample.facts(spoil),
            new Expectations(
                bare.host(),
                bare.nodeName(),
                bare.ip(),
                true,
                false,
                false,
                false,
                bare.packages(),
                Optional.of(Expectations.Donor.of("k8s-node4", Sample.facts(donor))),
                Optional.empty(),
                bare.setup()))
        .stream()
        .filter(it -> it.check().equals(check))
        .findFirst()
        .orElseThrow();
  }

  private HostFacts look() {
    return new HostProbe().look(new LocalHost("sh").rooted(root), HostProbe.Ask.standard());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GRUB_CMDLINE_LINUX=\"quiet\"\n",
        "GRUB_CMDLINE_LINUX='quiet'\n",
        "GRUB_CMDLINE_LINUX=quiet\n",
        "GRUB_TIMEOUT=5\n"
      })
  void aKernelArgumentIsAddedToThoseThatAreThere(String grub) throws IOException {
    put("/etc/default/grub", grub);

    follow(row("cgroup version", it -> it.cgroupVersion = 2, it -> it.cgroupVersion = 1));

    String said =
        new LocalHost("sh")
            .must(
                ". " + root + "/etc/default/grub; echo $GRUB_CMDLINE_LINUX",
                Duration.ofSeconds(20));
    assertThat(said.strip())
        .isEqualTo((grub.contains("quiet") ? "quiet " : "") + "systemd.unified_cgroup_hierarchy=1");
  }

  @Test
  void aRenamedHostKnowsItsNewName() throws IOException {
    put("/proc/sys/kernel/hostname", "localhost\n");
    put("/etc/hosts", "127.0.0.1 localhost\n");

    follow(row("hostname", _ -> {}, it -> it.hostname = "localhost"));

    HostFacts facts = look();
    assertThat(facts.hostname()).isEqualTo("k8s-node6");
    assertThat(facts.network().nameless()).isEmpty();
  }

  @Test
  void aClonedMachineGetsAnIdOfItsOwn() throws IOException {
    put("/etc/machine-id", "uninitialized\n");

    follow(row("machine-id", _ -> {}, it -> it.machineId = "uninitialized"));

    assertThat(look().machineId()).isEqualTo("0123456789abcdef0123456789abcdef");
  }

  @Test
  void selinuxEnforcesAfterTheNextBootToo() throws IOException {
    put("/etc/selinux/config", "# mode\nSELINUX=permissive\nSELINUXTYPE=targeted\n");

    follow(row("SELinux", it -> it.selinux = "Enforcing", it -> it.selinux = "Permissive"));

    assertThat(Files.readString(root.resolve("etc/selinux/config")))
        .isEqualTo("# mode\nSELINUX=enforcing\nSELINUXTYPE=targeted\n");
  }
}

package io.kubegraft.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.InventoryException;
import io.kubegraft.inventory.InventoryReader;
import io.kubegraft.inventory.Role;
import io.kubegraft.observe.api.AgainstFakeApi;
import io.kubegraft.operation.remove.Remove;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.step.Eviction;
import io.kubegraft.remote.FreePort;
import io.kubegraft.remote.Sshd;
import io.kubegraft.session.Session;
import io.kubegraft.time.TimeLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// Hosts of which the inventory says no more than a port on the loopback: real sshds, each with a
/// hostname and files in /etc of its own.
@Tag("integration")
class OwnInventoryTest extends AgainstFakeApi {
  private static final String OWN_MACHINE =
      """
      mount -t overlay overlay -o "lowerdir=$1/etc:/etc" /etc &&
        hostname "${1##*/}" && exec sh -c "$SSH_ORIGINAL_COMMAND"
      """;

  @TempDir private Path folder;
  private final Map<String, Sshd> machines = new HashMap<>();

  @BeforeEach
  void twoControlPlanesAndAWorker() throws Exception {
    Files.writeString(folder.resolve("machine.sh"), OWN_MACHINE);
    Files.createDirectories(folder.resolve("trial/etc"));
    ProcessBuilder trial = new ProcessBuilder(entering("trial").split(" "));
    trial.environment().put("SSH_ORIGINAL_COMMAND", "true");
    assumeTrue(trial.start().waitFor() == 0, "needs root, and overlays in a mount namespace");
    fake.put(
        "/api/v1/namespaces/kube-system/configmaps/kubeadm-config",
        "{\"metadata\": {\"name\": \"kubeadm-config\"},"
            + " \"data\": {\"ClusterConfiguration\": \"etcd: {local: {}}\"}}");
    fake.put("/version", "{\"gitVersion\": \"v1.35.0\"}");
    node("cp1", true);
    node("cp2", true);
    node("w1", false);
    machine("blank");
  }

  @AfterEach
  void nothingIsLeftRunning() {
    machines.values().forEach(Sshd::close);
    TimeLimits.stretchBy(1);
  }

  @Test
  void hostsAreTiedToTheirNodesAndBystandersStopNothing() throws IOException {
    Inventory inventory =
        inventory(
            "[desk]\nlocalhost ansible_connection=local\n",
            "[db_master]\nAccounts ansible_host=127.0.0.1 ansible_port=" + FreePort.next() + "\n",
            "[kube_master]\n" + line("Boss_1", "cp1") + line("Boss_2", "cp2"),
            "[kube_nodes]\n" + line("old", "w1") + line("new", "blank"));

    try (Session session = Session.open(inventory, ssh())) {
      assertThat(session.spec().with(Role.CONTROL_PLANE))
          .extracting(HostSpec::nodeName)
          .containsExactly("cp1", "cp2");
      assertThat(session.spec().with(Role.WORKER))
          .extracting(HostSpec::nodeName)
          .containsExactly("w1", "new");
      assertThat(session.cluster().read().api().silent()).isEmpty();
    }
  }

  @Test
  void aControlPlaneThatLeavesByItsNodesNameIsNotTheCoordinator() throws IOException {
    Inventory inventory = inventory("[masters]\n" + line("a", "cp1") + line("b", "cp2"));
    Remove remove =
        new Remove(
            new RemovalRequest(
                List.of("cp1"),
                RemovalRequest.Part.ALL,
                new Eviction(false, false, 60),
                RemovalRequest.Accepted.NOTHING,
                false));

    try (Session session = Session.open(inventory, ssh(), remove, () -> {})) {
      assertThat(session.cluster().coordinator().name()).isEqualTo("b");
    }
  }

  @Test
  void theLoginOfAHostThatGetsARoleMustBeUsable() throws IOException {
    Inventory inventory =
        inventory("[masters]\n" + line("cp1", "cp1"), "[workers]\nw1 ansible_connection=winrm\n");

    assertThatThrownBy(() -> Session.open(inventory, ssh()))
        .isInstanceOf(InventoryException.class)
        .hasMessageContaining("ansible_connection of w1 is winrm");
  }

  @Test
  void withKubespraysGroupsHostsAreAskedOnlyWhereTheyAreCalledOtherwise() throws IOException {
    String groups = "[kube_control_plane]\n%s[kube_node]\n%s";

    try (Session session =
        Session.open(inventory(groups.formatted(line("cp1", "cp1"), line("w", "w1"))), ssh())) {
      assertThat(session.fleet().opened()).containsExactly("cp1");
    }
    try (Session session =
        Session.open(inventory(groups.formatted(line("c", "cp1"), line("w", "w1"))), ssh())) {
      assertThat(session.spec().nodeNames()).isEqualTo(Map.of("c", "cp1", "w", "w1"));
    }
  }

  private static SshOptions ssh() {
    return CommandLine.populateCommand(new SshOptions(), "-u", "root", "--timeout-factor", "10");
  }

  private Inventory inventory(String... groups) throws IOException {
    Path file = Files.writeString(folder.resolve("hosts.ini"), String.join("", groups));
    return InventoryReader.read(List.of(file), List.of()).withKubesprayGroups();
  }

  private String line(String name, String machine) {
    Sshd sshd = Objects.requireNonNull(machines.get(machine));
    return ("%s ansible_host=127.0.0.1 ansible_port=%d ansible_private_key_file=%s"
            + " ansible_ssh_common_args='-o UserKnownHostsFile=%s'\n")
        .formatted(name, sshd.port(), sshd.home().resolve(".ssh/id_ed25519"), sshd.knownHosts());
  }

  private String entering(String name) {
    return "unshare --mount --uts sh " + folder.resolve("machine.sh") + " " + folder.resolve(name);
  }

  /// All are clones, with one machine ID.
  private void machine(String name) throws IOException {
    put(name, "machine-id", "c10e\n");
    machines.put(name, Sshd.start(folder.resolve(name), "ForceCommand " + entering(name)));
  }

  private void node(String name, boolean controlPlane) throws IOException {
    String role = "node-role.kubernetes.io/" + (controlPlane ? "control-plane" : "worker");
    fake.put(
        "/api/v1/nodes/" + name,
        """
        {"metadata": {"name": "%s", "labels": {"%s": ""}, "creationTimestamp": "2026-01-01T00:00:00Z"},
         "spec": {"taints": [{"key": "%2$s", "effect": "NoSchedule"}]},
         "status": {"nodeInfo": {"machineID": "c10e"}}}
        """
            .formatted(name, role));
    List<String> data =
        Pattern.compile("-data: ([^,}]+)")
            .matcher(fake.kubeconfig())
            .results()
            .map(found -> found.group(1))
            .toList();
    put(name, "kubernetes/kubelet.conf", "    certificate-authority-data: " + data.get(0) + "\n");
    if (controlPlane) {
      put(name, "kubernetes/admin.conf", fake.kubeconfig());
      StringBuilder flags = new StringBuilder("- --secure-port=" + fake.port() + "\n");
      flags.append("- --etcd-servers=https://127.0.0.1:" + FreePort.next() + "\n");
      List<String> files = List.of("cafile", "certfile", "keyfile");
      for (int i = 0; i < files.size(); i++) {
        Files.write(
            folder.resolve(name + "/etc/" + files.get(i)), Base64.getDecoder().decode(data.get(i)));
        flags.append("- --etcd-%1$s=/etc/%1$s\n".formatted(files.get(i)));
      }
      put(name, "kubernetes/manifests/kube-apiserver.yaml", flags.toString());
    }
    machine(name);
  }

  private void put(String machine, String path, String text) throws IOException {
    Path file = folder.resolve(machine + "/etc/" + path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}

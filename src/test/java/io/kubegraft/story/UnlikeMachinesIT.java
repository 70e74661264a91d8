package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A new machine as people have them: images belong on a data disk, its package manager is busy
/// with its own updates, it doesn't know its own name, nobody logs in as root, and it knows
/// operators by the certificates of a CA alone.
@Story(minutes = 7, covers = "PackageLock|OwnName|Storage")
class UnlikeMachinesIT {
  private static final String NODE = "k8s-node6";

  @TempDir Path state;
  @TempDir Path folder;
  private final List<LocalProgram.Running> running = new ArrayList<>();

  @AfterEach
  void close() {
    running.stream().filter(it -> it.process().isAlive()).forEach(it -> it.signal("TERM"));
    running.forEach(LocalProgram.Running::await);
  }

  @Test
  void aFreshMachineWithADataDiskIsGraftedAsSoonAsItIsFree(Lab lab) {
    lab.anew();
    lab.flavour(NODE, "bare");
    imagesOnADataDisk(lab);
    forgetOwnName(lab);
    Path key = certified(lab);
    Kubegraft kubegraft = new Kubegraft(lab, state).with("KUBEGRAFT_BECOME_PASSWORD", "operator");

    LocalProgram.Ended without =
        kubegraft
            .with("SSH_AUTH_SOCK", agentWith(key).toString())
            .run(
                "plan",
                "-u",
                "operator",
                "-b",
                "-K",
                "-i",
                LabInventories.write(folder, NODE).toString());
    assertThat(without.exit()).as("%s", without).isEqualTo(5);
    assertThat(without.oneLine())
        .contains("no disk is mounted at /data/containerd", "as on k8s-node4");

    lab.must(
        NODE, "mkdir -p /data/containerd && mount --bind /var/lib/containerd /data/containerd");
    keepAptBusy(lab);
    Path inventory = LabInventories.write(folder, NODE + " ansible_ssh_private_key_file=" + key);
    Kubegraft.Watched apply =
        kubegraft.apply(0, "-u", "operator", "-b", "-K", "-i", inventory.toString());

    lab.assertInService(NODE);
    assertThat(apply.opened()).containsExactly("k8s-node1", "k8s-node4", "k8s-node5", NODE);
    apply.opened().forEach(host -> assertNoTraceOfThePassword(lab, host));
    assertThat(kubegraft.journal().toString())
        .containsPattern("the package manager is locked: apt-get, process \\d+");
    assertThat(lab.must(NODE, "command -v iptables && getent hosts " + NODE)).contains(NODE);
    assertThat(lab.must(NODE, "containerd config dump | grep '^root'"))
        .contains("/data/containerd");
  }

  /// A key that no host knows, and its certificate for some hours. The host takes nothing else.
  private Path certified(Lab lab) {
    Path key = folder.resolve("id_ed25519");
    LocalProgram.run(
            List.of(
                "sh",
                "-ec",
                """
                cd "$0"
                ssh-keygen -q -t ed25519 -N '' -f ca
                ssh-keygen -q -t ed25519 -N '' -f id_ed25519
                ssh-keygen -q -s ca -I story -n operator -V -5m:+8h id_ed25519.pub
                """,
                folder.toString()))
        .mustBeOk();
    lab.must(
        NODE,
        """
        echo '%s' >/etc/ssh/operators.pub
        printf '%%s\\n' 'TrustedUserCAKeys /etc/ssh/operators.pub' 'AuthorizedKeysFile none' |
          cat - /etc/ssh/sshd_config >/etc/ssh/sshd_config.new
        mv /etc/ssh/sshd_config.new /etc/ssh/sshd_config
        systemctl restart ssh
        """
            .formatted(LocalProgram.read(folder.resolve("ca.pub")).strip()));
    return key;
  }

  /// The socket of an agent that has this key and its certificate.
  private Path agentWith(Path key) {
    Path socket = folder.resolve("agent");
    running.add(LocalProgram.start(List.of("ssh-agent", "-D", "-a", socket.toString()), Map.of()));
    Lab.until("the agent", Duration.ofSeconds(30), () -> Files.exists(socket));
    LocalProgram.start(
            List.of("ssh-add", "-q", key.toString()), Map.of("SSH_AUTH_SOCK", socket.toString()))
        .await()
        .mustBeOk();
    return socket;
  }

  private static void assertNoTraceOfThePassword(Lab lab, String host) {
    assertThat(lab.must(host, "journalctl -t sudo --no-pager -o cat; journalctl --no-pager"))
        .as("log of %s", host)
        .doesNotContain("password=operator");
    assertThat(lab.must(host, "ls -la /tmp /home/operator /run | grep -c kubegraft || true"))
        .isEqualTo("0\n");
  }

  /// A folder of its own file system, on the donor of all workers.
  private static void imagesOnADataDisk(Lab lab) {
    for (String host : List.of("k8s-node4", "k8s-node5")) {
      lab.must(
          host,
          """
          mkdir -p /data/containerd
          mount --bind /var/lib/containerd /data/containerd
          sed -i -e '/^root *=/d' -e '1i root = "/data/containerd"' /etc/containerd/config.toml
          systemctl restart containerd
          """);
    }
  }

  /// As after a renaming; nobody answers at that address.
  private static void forgetOwnName(Lab lab) {
    lab.must(
        NODE,
        """
        sed -i 's/k8s-node6/old-name/' /etc/hosts
        rm -f /etc/resolv.conf
        echo 'nameserver 10.200.70.99' >/etc/resolv.conf
        """);
  }

  /// apt-get holds the lock of its lists while a mirror is silent, for two minutes.
  private void keepAptBusy(Lab lab) {
    running.add(lab.in(Map.of(), List.of("nc", "-l", "-k", "10.200.70.1", "8099")));
    running.add(
        lab.start(
            NODE,
            """
            echo 'deb [trusted=yes] http://10.200.70.1:8099/ ./' >/root/silent.list
            apt-get -o Dir::Etc::sourcelist=/root/silent.list -o Dir::Etc::sourceparts=- \
              -o Acquire::http::Timeout=120 -o Acquire::Retries=0 update
            """,
            ""));
    Lab.until(
        "apt's lock",
        Duration.ofMinutes(1),
        () -> lab.sh(NODE, "grep -q . /proc/locks && pgrep -x apt-get").exit() == 0);
  }
}

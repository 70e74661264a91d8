package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// kubegraft on somebody's desk: with the hosts far away, or each behind a forwarded port on
/// 127.0.0.1, as virtual machines are. That address is the way to a host, and says nothing of who
/// it is.
@Story(minutes = 5, covers = "graft/copy/|CopyWays|remote/|slow-link|DeskView")
class FromADeskIT {
  /// Of some 380 MB that a new worker gets.
  private static final long HARDLY_ANYTHING = 3_000_000;

  @TempDir Path state;
  @TempDir Path folder;
  private final List<LocalProgram.Running> forwards = new ArrayList<>();

  @AfterEach
  void close() {
    for (LocalProgram.Running forward : forwards) {
      forward.signal("TERM");
      forward.await();
    }
  }

  @Test
  void hostsBehindForwardedPortsBecomeWorkerControlPlaneAndMember(Lab lab) {
    lab.anew();
    lab.blank("k8s-node2", "k8s-node6");
    String inventory = inventory(lab).toString();
    Kubegraft kubegraft = new Kubegraft(lab, state);
    kubegraft.run("trust", "-y", "-i", inventory, "all").mustBeOk();

    kubegraft.apply(0, "--accept-even", "-i", inventory);

    lab.assertInService("k8s-node6");
    assertThat(lab.ready("k8s-node2")).isEqualTo("True");
    assertThat(lab.must("k8s-node6", "cat /etc/nginx/nginx.conf"))
        .as("its own proxy")
        .containsPattern("listen +127\\.0\\.0\\.1:6443");
    assertThat(lab.must("k8s-node6", "cat /etc/kubernetes/kubelet-config.yaml"))
        .containsPattern("healthzBindAddress: \"?127\\.0\\.0\\.1");
    assertThat(lab.must("k8s-node2", "cat /etc/etcd.env"))
        .contains(
            "ETCD_LISTEN_CLIENT_URLS=https://10.200.70.12:2379,https://127.0.0.1:2379",
            "ETCD_ADVERTISE_CLIENT_URLS=https://10.200.70.12:2379");
    assertThat(
            lab.must(
                "k8s-node2",
                "set -a; . /etc/etcd.env; set +a; ETCDCTL_API=3 etcdctl endpoint health 2>&1"))
        .contains("https://127.0.0.1:2379 is healthy");
    LocalProgram.Ended again = kubegraft.run("plan", "--detailed-exitcode", "-i", inventory);
    assertThat(again.exit()).as("%s", again).isZero();
  }

  @Test
  void fromAFarDeskHardlyAnythingOfItGoesOverTheSlowLink(Lab lab) {
    lab.far();
    lab.blank("k8s-node6");
    long before = overTheLink(lab);
    new Kubegraft(lab, state)
        .run("apply", "--yes", "-i", LabInventories.write(folder, "k8s-node6").toString())
        .mustBeOk();

    lab.assertInService("k8s-node6");
    assertThat(overTheLink(lab) - before).isLessThan(HARDLY_ANYTHING);
  }

  private static long overTheLink(Lab lab) {
    return lab.in(Map.of(), List.of("cat", "/proc/net/dev"))
        .await()
        .mustBeOk()
        .lines()
        .filter(line -> line.contains("eth0:"))
        .map(line -> line.replaceFirst(".*eth0: *", "").split(" +"))
        .mapToLong(fields -> Long.parseLong(fields[0]) + Long.parseLong(fields[8]))
        .sum();
  }

  /// One ssh holds all of them, as `ssh -N -L` does on a desk.
  private Path inventory(Lab lab) {
    List<String> ssh = new ArrayList<>(List.of("ssh", "-N", "-o", "ExitOnForwardFailure=yes"));
    StringBuilder text = new StringBuilder("[all]\n");
    for (String host : List.of("k8s-node1", "k8s-node2", "k8s-node4", "k8s-node5", "k8s-node6")) {
      String port = "220" + host.substring("k8s-node".length());
      ssh.addAll(List.of("-L", port + ":" + LabInventories.address(host) + ":22"));
      text.append(
          "%s ansible_host=127.0.0.1 ansible_port=%s ip=%s%n"
              .formatted(host, port, LabInventories.address(host)));
    }
    ssh.add("root@" + Lab.CONTROL_PLANE);
    forwards.add(lab.in(Map.of(), ssh));
    Lab.until(
        "the forwarded ports",
        Duration.ofMinutes(1),
        () ->
            lab.in(Map.of(), List.of("bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/2206"))
                    .await()
                    .exit()
                == 0);
    text.append(
        """
        [kube_control_plane]
        k8s-node1
        k8s-node2
        [etcd]
        k8s-node1
        k8s-node2
        [kube_node]
        k8s-node4
        k8s-node5
        k8s-node6
        """);
    Path file = folder.resolve("inventory.ini");
    LocalProgram.write(file, text.toString());
    return file;
  }
}

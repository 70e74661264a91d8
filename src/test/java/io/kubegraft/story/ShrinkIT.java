package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// A cluster of three control planes and three members is back at one of each: the first control
/// plane, to which everything pointed, is among those that leave.
@Story(
    minutes = 7,
    covers =
        "Removal|Leaving|Cleaning|/clean.sh|/pod-routes.sh|NodeDeletion|operation/remove/"
            + "|RemoveCommand|TiesProbe|/ties.sh")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ShrinkIT {
  private static final String INVENTORY = "examples/4-add-etcd.ini";

  /// Files that README says stay on a host that is removed.
  private static final String KEPT =
      "/((usr/local|opt/cni)/bin|var/(log|backups/kubegraft|lib/(containerd|dbus|systemd))"
          + "|etc/(containerd|nerdctl|systemd/logind.conf.d|sysctl.d|modules-load.d))/.*"
          + "|/etc/(crictl.yaml|sysctl.conf|hosts|resolv.conf.*|systemd/system/containerd.service"
          + "|(passwd|group|shadow|gshadow)-?)"
          + "|/usr/local/share/ca-certificates/.*|/etc/ssl/certs/ca-certificates.crt";

  @TempDir static Path state;

  @BeforeAll
  static void grow(Lab lab) {
    GrownSnapshot.boot(lab, new Kubegraft(lab, state));
  }

  @Test
  @Order(1)
  void theFirstControlPlaneAndAnotherLeaveThoughRunsAreKilledOnTheWay(
      Lab lab, @TempDir Path other) {
    Kubegraft kubegraft = new Kubegraft(lab, state);
    String[] remove = {"remove", "k8s-node1", "k8s-node3", "--yes", "-i", INVENTORY};
    Kills kills = new Kills(KillPoints.REMOVAL, kubegraft, new Kubegraft(lab, other));

    // As an upgrade leaves it.
    lab.must("k8s-node3", "install -D /dev/null /var/lib/kubegraft/replaced/kubelet");

    try (Oracle _ = new Oracle(lab)) {
      kills.until(remove);
    }

    assertThat(kills.kinds()).contains("drain", "etcd-remove", "etcd-clean", "apiserver", "delete");
    assertThat(kubegraft.run(remove).out()).contains("No changes");
    assertThat(lab.must("k8s-node2", "kubectl get nodes -o name | sort | tr '\\n' ' '"))
        .isEqualTo("node/k8s-node2 node/k8s-node4 node/k8s-node5 node/k8s-node6 ");
    GrownCluster cluster = new GrownCluster(lab);
    cluster.assertEtcdOn("k8s-node2");
    cluster.assertControlPlanesOn(List.of("k8s-node2"), List.of("k8s-node2"));
    assertThat(lab.must("k8s-node2", "kubectl -n kube-system get lease kubegraft 2>&1; true"))
        .contains("not found");
  }

  @Test
  @Order(2)
  void nothingPointsToThemAnyMore(Lab lab) {
    String addresses = "10\\.200\\.70\\.1[13]\\b";
    assertThat(
            lab.must(
                "k8s-node2",
                "kubectl get configmap -n kube-public cluster-info -o yaml; kubectl get configmap"
                    + " -n kube-system kubeadm-config -o yaml; kubectl get endpointslices"
                    + " kubernetes -o yaml; cat /etc/etcd.env /etc/kubernetes/*.conf"
                    + " /root/.kube/config /etc/kubernetes/manifests/*"))
        .doesNotContainPattern(addresses);
    for (String worker : List.of("k8s-node4", "k8s-node5", "k8s-node6")) {
      assertThat(
              lab.must(worker, "cat /etc/nginx/nginx.conf /etc/kubernetes/kubelet.conf /etc/hosts"))
          .as(worker)
          .doesNotContainPattern(addresses);
    }
    assertThat(
            new Kubegraft(lab, state)
                .run("status", "--deep", "-i", INVENTORY)
                .out()
                .replaceAll("\\s+", " "))
        .doesNotContain("which is not a");
  }

  @Test
  @Order(3)
  void onTheirHostsIsLeftWhatReadmeNamesAndNothingElse(Lab lab) {
    assertThat(
            lab.must(
                "k8s-node3",
                "pgrep -l 'kube|etcd'; iptables-save | grep KUBE-; ls -d /etc/kubernetes"
                    + " /var/lib/kubelet /etc/ssl/etcd /etc/etcd.env /root/.kube/config 2>/dev/null;"
                    + " ls -A /var/lib/etcd; true"))
        .isEmpty();
    Map<String, String> after = files(lab);
    lab.replace("k8s-node3");
    Map<String, String> before = files(lab);
    Set<String> all = new TreeSet<>(after.keySet());
    all.addAll(before.keySet());
    all.removeIf(file -> Objects.equals(after.get(file), before.get(file)));
    assertThat(all).allMatch(file -> file.matches(KEPT));
  }

  /// What is in each file.
  private static Map<String, String> files(Lab lab) {
    Map<String, String> files = new HashMap<>();
    lab.must(
            "k8s-node3",
            "find / -xdev -type f ! -path '/proc/*' ! -path '/run/*' -print0 | xargs -0 sha1sum")
        .lines()
        .forEach(line -> files.put(line.substring(42), line.substring(0, 40)));
    assertThat(files).containsKey("/etc/hostname");
    return files;
  }
}

package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/// What stories from Kubernetes 1.34 to 1.35 have in common: there etcd goes from 3.5 to 3.6, and
/// what the way needs is downloaded from a mirror that the inventory's variables name.
abstract class UpgradeWithEtcd {
  static final String FROM = Lab.PREBUILT;
  static final List<String> THREE = List.of("k8s-node1", "k8s-node2", "k8s-node3");

  private static final String PORT = "8471";
  private static final String MIRROR = "http://127.0.0.1:" + PORT;

  @TempDir static Path releases;
  @TempDir static Path mirror;
  @TempDir Path cache;
  @TempDir Path here;
  @TempDir Path there;

  @BeforeAll
  static void release(Lab lab) {
    lab.release(FROM, releases);
    lab.release("1.35", releases);
    LocalProgram.run(
            List.of(
                "bash",
                "src/test/resources/mirror-releases.sh",
                releases.toString(),
                mirror.toString()))
        .mustBeOk();
  }

  interface Served extends AutoCloseable {
    @Override
    void close();
  }

  /// In the lab's network, so only while that lab is up.
  static Served mirror(Lab lab) {
    String serve = "exec timeout 2h python3 -m http.server -b 127.0.0.1 -d \"$0\" " + PORT;
    LocalProgram.Running server = lab.in(Map.of(), List.of("sh", "-c", serve, mirror.toString()));
    Lab.until(
        "the mirror",
        Duration.ofSeconds(30),
        () ->
            lab.in(Map.of(), List.of("curl", "-fs", "--noproxy", "*", MIRROR)).await().exit() == 0);
    return () -> {
      server.signal("TERM");
      server.await(Duration.ofSeconds(10));
    };
  }

  Kubegraft kubegraft(Lab lab, Path state) {
    return new Kubegraft(lab, state).with("no_proxy", "127.0.0.1").caching(cache);
  }

  static String[] upgrade(String inventory, String... more) {
    return Stream.concat(
            Stream.of(
                "upgrade",
                "--to=1.35",
                "-e",
                "files_repo=%1$s kube_image_repo=%1$s".formatted(MIRROR),
                "-i",
                inventory,
                "--yes"),
            Stream.of(more))
        .toArray(String[]::new);
  }

  static boolean hasCgroup1(Lab lab) {
    return lab.sh(Lab.CONTROL_PLANE, "test -d /sys/fs/cgroup/memory").exit() == 0;
  }

  /// As the plan advises, where this machine has that version.
  static void acceptCgroup1(Lab lab, String config, List<String> hosts) {
    if (hasCgroup1(lab)) {
      for (String host : hosts) {
        lab.must(
            host,
            "sed -i /^failCgroupV1/d %1$s; echo 'failCgroupV1: false' >>%1$s".formatted(config));
      }
    }
  }

  /// The same on a cluster of kubeadm, which has a ConfigMap for it.
  void acceptCgroup1AsAdvised(Lab lab, String inventory) {
    if (hasCgroup1(lab)) {
      try (Served _ = mirror(lab)) {
        assertThat(kubegraft(lab, here).run(upgrade(inventory)).oneLine())
            .contains("edit configmap kubelet-config");
      }
      lab.must(
          Lab.CONTROL_PLANE,
          "KUBE_EDITOR=\"sed -i 's/^    kind: KubeletConfiguration/&\\n    failCgroupV1: false/'\""
              + " kubectl -n kube-system edit configmap kubelet-config");
    }
    acceptCgroup1(lab, "/var/lib/kubelet/config.yaml", lab.nodes());
  }

  static void assertArrived(Lab lab, Kubegraft kubegraft, String inventory, String quorum) {
    assertThat(lab.kubectl("get", "configmap", "stored", "-o", "jsonpath={.data.written}"))
        .isEqualTo("before");
    assertThat(lab.version()).startsWith("v1.35.");
    assertEtcdUpgraded(kubegraft, inventory, quorum);
  }

  static void assertEtcdUpgraded(Kubegraft kubegraft, String inventory, String quorum) {
    assertThat(kubegraft.run("status", "--deep", "-i", inventory).mustBeOk())
        .contains(quorum)
        .containsPattern("Drift: +none found");
    assertThat(kubegraft.run("status", "-o", "json", "-i", inventory).mustBeOk())
        .contains("\"3.6.")
        .doesNotContain("\"3.5.");
  }
}

package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/// What stories from Kubernetes 1.34 to 1.35 have in common: there etcd goes from 3.5 to 3.6.
abstract class UpgradeWithEtcd {
  static final String FROM = "1.34";
  static final List<String> THREE = List.of("k8s-node1", "k8s-node2", "k8s-node3");

  @TempDir static Path releases;
  @TempDir Path here;
  @TempDir Path there;

  @BeforeAll
  static void release(Lab lab) {
    // The first time this builds the older one, with more patience than `up` gets.
    lab.release(FROM, releases);
    lab.release("1.35", releases);
  }

  @AfterAll
  static void usual(Lab lab) {
    lab.usual();
  }

  static String[] upgrade(String inventory, String... more) {
    return Stream.concat(
            Stream.of(
                "upgrade",
                "--to=1.35",
                "--programs",
                releases.toString(),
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

  static void assertArrived(Lab lab, Kubegraft kubegraft, String inventory) {
    assertThat(lab.kubectl("get", "configmap", "stored", "-o", "jsonpath={.data.written}"))
        .isEqualTo("before");
    assertThat(lab.version()).startsWith("v1.35.");
    assertThat(kubegraft.run("status", "--deep", "-i", inventory).mustBeOk())
        .contains("3 of 3 voters are up")
        .containsPattern("Drift: +none found");
    assertThat(kubegraft.run("status", "-o", "json", "-i", inventory).mustBeOk())
        .contains("\"3.6.")
        .doesNotContain("\"3.5.");
  }
}

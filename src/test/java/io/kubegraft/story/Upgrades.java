package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/// Preparations and assertions that several upgrades share.
final class Upgrades {
  private Upgrades() {}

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

  static void assertEtcdUpgraded(Kubegraft kubegraft, String inventory, String quorum) {
    assertThat(kubegraft.run("status", "--deep", "-i", inventory).mustBeOk())
        .contains(quorum)
        .containsPattern("Drift: +none found");
    assertThat(kubegraft.run("status", "-o", "json", "-i", inventory).mustBeOk())
        .contains("\"3.6.")
        .doesNotContain("\"3.5.");
  }
}

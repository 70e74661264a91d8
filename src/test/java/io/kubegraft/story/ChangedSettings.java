package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/// A control plane flag and a kubelet setting that a chain changes early, and that must survive its
/// joins and its upgrade.
final class ChangedSettings {
  static final String VARIABLES =
      "--extra-vars={event_ttl_duration: 3h, kubelet_logfiles_max_nr: 7}";

  private ChangedSettings() {}

  static void assertKept(Lab lab, String controlPlane, String worker) {
    assertThat(lab.must(controlPlane, "pgrep -ax kube-apiserver")).contains("--event-ttl=3h");
    for (String node : List.of(controlPlane, worker)) {
      assertThat(
              lab.must(
                  controlPlane,
                  "kubectl --kubeconfig /etc/kubernetes/admin.conf get --raw /api/v1/nodes/"
                      + node
                      + "/proxy/configz"))
          .contains("\"containerLogMaxFiles\":7");
    }
  }
}

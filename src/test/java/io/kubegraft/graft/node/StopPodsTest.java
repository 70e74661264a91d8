package io.kubegraft.graft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kubegraft.cluster.host.HostPods;
import io.kubegraft.graft.RootedHost;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.observe.host.HostPodsProbe;
import io.kubegraft.plan.step.BackupAction;
import io.kubegraft.problem.Operator;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The real script, with a crictl that keeps its containers in files named by their pod's UID.
class StopPodsTest {
  private static final String MARK = "/var/lib/kubegraft/marks/" + HostPods.KUBELET_STOPPED;

  private RootedHost host;

  @BeforeEach
  void threePods(@TempDir Path root) {
    host = new RootedHost("w1", root);
    for (String pod : List.of("a_db-0_1-1", "a_web.x_2-2", "kube-system_nginx-proxy-w1_33")) {
      host.file("/var/log/pods/" + pod + "/c/0.log", "");
      host.file("/run/containers/" + pod.replaceAll(".*_", ""), "");
    }
    host.tool("systemctl", "echo \"$*\" >>/run/calls");
    host.tool(
        "crictl",
        """
        case $1 in
          ps) [ ! -e "/run/containers/${4#*=}" ] || echo "${4#*=}" ;;
          inspect) echo '  "io.kubernetes.pod.terminationGracePeriod": "120"' ;;
          stop) echo "$*" >>/run/calls; [ -e /run/stuck ] || rm "/run/containers/$4" ;;
        esac
        """);
  }

  private String stop(String... kept) {
    return new RestoredNode(host)
        .stopPods(new BackupAction.StopPods(List.of(kept)), (_, _, _) -> {});
  }

  @Test
  void aNewerPodGetsItsGracePeriodAfterTheKubeletHasStopped() {
    assertThat(HostPodsProbe.read(host))
        .isEqualTo(new HostPods(Map.of("1-1", "a/db-0", "2-2", "a/web.x"), true));

    assertThat(stop("2-2")).isEqualTo("containers stopped: 1");

    assertThat(host.text("/run/calls").lines())
        .containsExactly("stop kubelet.service", "stop --timeout 120 1-1");
    assertThat(host.has(MARK)).isTrue();
  }

  @Test
  void aNodeWithoutNewerPodsKeepsItsKubelet() {
    stop("1-1", "2-2");

    assertThat(host.has("/run/calls") || host.has(MARK)).isFalse();
  }

  @Test
  void aContainerThatStillRunsIsAFailure() {
    host.file("/run/stuck", "");

    StepException failure = catchThrowableOfType(StepException.class, () -> stop("2-2"));

    assertThat(failure).hasMessageContaining("still run: 1-1");
    assertThat(failure.next().inWords(Operator.unknown())).doesNotContain("kubegraft");
  }
}

package io.kubegraft.graft.controlplane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.graft.HostThatTells;
import io.kubegraft.graft.RootedHost;
import io.kubegraft.plan.step.ControlPlaneAction.Kubeconfigs;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class KubeconfigServersTest {
  private static final String SCHEDULER = "/etc/kubernetes/scheduler.conf";

  @TempDir private Path folder;

  @Test
  void theSchedulerIsStartedAgainOnAHostWithoutCrictl() {
    RootedHost host = new RootedHost("k8s-node1", folder);
    host.file(SCHEDULER, "clusters:\n- cluster:\n    server: https://10.0.0.11:6443\n  name: c\n");
    host.process(7, "kube-scheduler");
    // The kubelet starts it again.
    HostThatTells kubelet =
        new HostThatTells(
            host,
            _ -> {
              if (!host.has("/proc/7/cmdline")) {
                host.process(8, "kube-scheduler");
              }
            });
    KubeconfigServers work =
        new KubeconfigServers(
            kubelet, new Kubeconfigs(Map.of(SCHEDULER, "https://10.0.0.12:6443")));

    assertThat(work.act((_, _, _) -> {})).isEqualTo("1 kubeconfig changed");
    work.verify((_, _, _) -> {});

    assertThat(host.has("/proc/7/cmdline")).isFalse();
    assertThat(host.text(SCHEDULER)).contains("10.0.0.12");
  }

  @Test
  void aRunThatEndsBeforeTheKubeletsRestartLeavesTheStepUndone() {
    String conf = "/etc/kubernetes/kubelet.conf";
    RootedHost host = new RootedHost("k8s-node4", folder);
    host.file(conf, "clusters:\n- cluster:\n    server: https://10.0.0.11:6443\n  name: c\n");
    host.tool("systemctl", "cp " + conf + " /run/read");
    KubeconfigServers work =
        new KubeconfigServers(host, new Kubeconfigs(Map.of(conf, "https://api.example.org:6443")));

    assertThatThrownBy(() ->
            work.act((text, _, _) -> {
              if (text.startsWith("restarting")) {
                throw new IllegalStateException("killed");
              }
            }))
        .hasMessage("killed");
    assertThat(work.check()).isFalse();

    work.act((_, _, _) -> {});
    assertThat(host.text("/run/read")).contains("api.example.org");
  }
}

package io.kubegraft.graft.controlplane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.cluster.controlplane.Derived.OnHost;
import io.kubegraft.graft.HostThatTells;
import io.kubegraft.graft.RootedHost;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.host.DiskProbe;
import io.kubegraft.plan.step.ControlPlaneAction.Kubeconfigs;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class KubeconfigServersTest {
  private static final String SCHEDULER = "/etc/kubernetes/scheduler.conf";

  @TempDir private Path folder;

  @Test
  void theSchedulerIsStartedAgainOnAHostWithoutCrictl() {
    RootedHost host = new RootedHost("k8s-node1", folder);
    host.file(SCHEDULER, "clusters:\n- cluster:\n    server: https://10.0.0.11:6443\n  name: c\n");
    host.process(7, "kube-scheduler");
    host.workload(6, "kube-scheduler", "--kubeconfig=" + SCHEDULER);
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
    assertThat(host.has("/proc/6/cmdline")).as("the workload").isTrue();
    assertThat(host.text(SCHEDULER)).contains("10.0.0.12");
  }

  static Work.Progress killedAt(String begins) {
    return (text, _, _) -> {
      if (text.startsWith(begins)) {
        throw new IllegalStateException("killed");
      }
    };
  }

  private static HostThatTells killedBefore(RootedHost host, Predicate<String> fatal) {
    return new HostThatTells(
        host,
        script -> {
          if (fatal.test(script)) {
            throw new IllegalStateException("killed");
          }
        });
  }

  /// What a plan is made from.
  static OnHost.Files probed(RootedHost host) {
    return (OnHost.Files) DiskProbe.read(host);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void afterAKillBeforeAnyScriptThePlanSeesTheServerThatTheSchedulerUses(int script) {
    RootedHost host = new RootedHost("k8s-node1", folder);
    host.file(SCHEDULER, "    server: https://10.0.0.11:6443\n");
    host.process(7, "kube-scheduler");
    AtomicInteger scripts = new AtomicInteger();
    HostThatTells killed = killedBefore(host, _ -> scripts.incrementAndGet() == script);
    Kubeconfigs action = new Kubeconfigs(Map.of(SCHEDULER, "https://10.0.0.12:6443"));

    assertThatThrownBy(() -> new KubeconfigServers(killed, action).act((_, _, _) -> {}))
        .hasMessage("killed");

    boolean restarted = !host.has("/proc/7/cmdline");
    assertThat(new KubeconfigServers(host, action).check()).isEqualTo(restarted);
    assertThat(probed(host).kubeconfigs())
        .containsEntry(SCHEDULER, restarted ? "https://10.0.0.12:6443" : "https://10.0.0.11:6443");
  }

  @Test
  void aRestartThatWasCutOffAfterTheFileWasReplacedStaysDue() {
    String conf = "/etc/kubernetes/kubelet.conf";
    RootedHost host = new RootedHost("k8s-node4", folder);
    host.file(conf, "    server: https://10.0.0.11:6443\n");
    host.tool("systemctl", "exit 0");
    Kubeconfigs action = new Kubeconfigs(Map.of(conf, "https://10.0.0.12:6443"));
    KubeconfigServers work = new KubeconfigServers(host, action);
    HostThatTells killed = killedBefore(host, script -> script.contains("systemctl restart"));

    assertThatThrownBy(() -> new KubeconfigServers(killed, action).act((_, _, _) -> {}))
        .hasMessage("killed");

    assertThat(host.text(conf)).contains("10.0.0.12");
    assertThat(work.check()).isFalse();
    assertThat(probed(host).kubeletServer()).contains("https://10.0.0.11:6443");

    work.act((_, _, _) -> {});
    assertThat(work.check()).isTrue();
    assertThat(probed(host).kubeletServer()).contains("https://10.0.0.12:6443");
  }

  @Test
  void aRunThatEndsBeforeTheKubeletsRestartLeavesTheStepUndone() {
    String conf = "/etc/kubernetes/kubelet.conf";
    RootedHost host = new RootedHost("k8s-node4", folder);
    host.file(conf, "clusters:\n- cluster:\n    server: https://10.0.0.11:6443\n  name: c\n");
    host.tool("systemctl", "cp " + conf + " /run/read");
    KubeconfigServers work =
        new KubeconfigServers(host, new Kubeconfigs(Map.of(conf, "https://api.example.org:6443")));

    assertThatThrownBy(() -> work.act(killedAt("restarting"))).hasMessage("killed");
    assertThat(work.check()).isFalse();

    work.act((_, _, _) -> {});
    assertThat(host.text("/run/read")).contains("api.example.org");
  }
}

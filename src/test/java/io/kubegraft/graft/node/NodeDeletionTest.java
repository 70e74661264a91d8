package io.kubegraft.graft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.graft.HostThatTells;
import io.kubegraft.graft.RootedHost;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.observe.api.AgainstFakeApi;
import io.kubegraft.plan.step.RemovalAction.DeleteNode;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class NodeDeletionTest extends AgainstFakeApi {
  private static final String NODE = "/api/v1/nodes/node2";

  @TempDir private Path folder;
  private RootedHost host;

  @BeforeEach
  void aControlPlane() {
    host = LeavingHost.in("k8s-node2", folder);
    LeavingHost.pod(host, "agent", "NODE");
    LeavingHost.pod(host, "logs", "POD");
    LeavingHost.pluginWorksIf(
        host, "[ -e /proc/7/cmdline ] && [ -e /run/pods/agent ] && [ ! -e /run/node-deleted ]");
    host.file("/etc/kubernetes/pki/ca.key", "secret");
    host.process(7, "kube-apiserver", "--secure-port=6443");
    host.process(8, "/usr/local/bin/kube-scheduler");
    fake.put(NODE, "{\"metadata\":{\"name\":\"node2\"}}");
  }

  @Test
  void aControlPlaneEndsBeforeItsNodeIsDeletedWhateverToolsTheHostHas() {
    fake.beforeAnswer(call -> {
      if (call.startsWith("DELETE")) {
        assertThat(host.has("/proc/7/cmdline")).isFalse();
      }
    });

    new NodeDeletion(api, host, new DeleteNode("node2", true, LeavingHost.ca()))
        .act((_, _, _) -> {});

    assertThat(fake.paths(NODE)).isEmpty();
    assertThat(host.has("/proc/7/cmdline")).isFalse();
    assertThat(host.has("/proc/8/cmdline")).isFalse();
  }

  @Test
  void theNodeOfAControlPlaneThatRunsOnIsNotDeleted() {
    // Somebody else starts it again.
    HostThatTells restarting =
        new HostThatTells(host, _ -> host.process(7, "kube-apiserver", "--secure-port=6443"));

    assertThatThrownBy(() ->
            new NodeDeletion(api, restarting, new DeleteNode("node2", true, LeavingHost.ca()))
                .act((_, _, _) -> {}))
        .isInstanceOf(StepException.class)
        .hasMessageContaining("k8s-node2: the control plane could not be stopped: kube-apiserver");
    assertThat(fake.paths(NODE)).hasSize(1);
  }

  private String delete() {
    return new NodeDeletion(api, host, new DeleteNode("node2", true, LeavingHost.ca()))
        .act((_, _, _) -> {});
  }

  @Test
  void podsWithTheirOwnNetworkGoWhileTheApiServerTheAgentAndTheNodeAreThere() {
    fake.beforeAnswer(call -> {
      if (call.startsWith("DELETE")) {
        host.file("/run/node-deleted", "");
      }
    });

    assertThat(delete()).isEqualTo("node deleted");

    assertThat(LeavingHost.told(host)).contains("plugin released logs");
    assertThat(host.path("/run/pods").toFile().list()).containsOnly(".keep", "agent");
  }

  @Test
  void theyAlsoGoBeforeAControlPlaneStopsWhoseEtcdIsInAPod() {
    assertThat(new ControlPlaneStop(host).act((_, _, _) -> {})).isEqualTo("stopped");

    assertThat(LeavingHost.told(host)).contains("plugin released logs");
    assertThat(host.has("/proc/7/cmdline")).isFalse();
  }

  @Test
  void aPluginThatFailsIsNamedAndDoesNotKeepTheNode() {
    LeavingHost.pluginWorksIf(host, "false");

    assertThat(delete()).contains("10-calico.conflist", "kube-system/logs", "connection refused");
    assertThat(fake.paths(NODE)).isEmpty();
  }

  @Test
  void aFinalizerKeepsTheNodeButNotTheKeysOnItsHost() {
    String held =
        """
        {"metadata": {"name": "node2", "creationTimestamp": "2026-01-01T00:00:00Z"},
         "spec": {}, "status": {}}
        """;
    fake.beforeAnswer(_ -> fake.put(NODE, held));

    delete();

    assertThat(host.has("/etc/kubernetes/pki/ca.key")).isFalse();
  }
}

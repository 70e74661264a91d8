package io.kubegraft.graft.create;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.value.Health;
import io.kubegraft.graft.RootedHost;
import io.kubegraft.layout.LayoutFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The real scripts, with a kubeadm that renders only the list of disabled plugins.
class WebhookSwitchTest {
  private static final String MANIFEST = "/etc/kubernetes/manifests/kube-apiserver.yaml";
  private static final String CONFIG =
      "{kind: ClusterConfiguration, apiVersion: kubeadm.k8s.io/v1beta3}\n";
  private static final String DISABLED =
      "--disable-admission-plugins=MutatingAdmissionWebhook,ValidatingAdmissionWebhook";

  @TempDir private Path root;
  private RootedHost host;
  private WebhookSwitch webhooks;
  private final List<String> waits = new ArrayList<>();

  @BeforeEach
  void aFirstControlPlane() {
    host = new RootedHost("h1", root);
    host.file(LayoutFile.KUBEADM_CONFIG, CONFIG);
    host.file(MANIFEST, "");
    host.tool(
        "kubeadm",
        """
        [ "$*" = 'init phase control-plane apiserver --config /dev/stdin' ] || exit 1
        sed -n 's/^ *\\(disable-admission-plugins\\): /--\\1=/p' >%s
        """
            .formatted(MANIFEST));
    host.nobodyListens();
    webhooks = new WebhookSwitch(host, Health::healthy);
  }

  /// As the kubelet does once a step waits for it.
  private void restartApiServer(String waitingFor, long done, long total) {
    waits.add(waitingFor);
    host.noProcess(1);
    host.process(2, "kube-apiserver", host.text(MANIFEST).strip());
    host.listens(2, 6443);
  }

  @Test
  void onlyTheManifestHasThemDisabled() {
    webhooks.disable(this::restartApiServer);

    assertThat(host.text(MANIFEST)).contains(DISABLED);
    assertThat(host.text(LayoutFile.KUBEADM_CONFIG)).isEqualTo(CONFIG);
    assertThat(waits).isEmpty();
  }

  @Test
  void theyCountAsEnabledOnlyOnceTheOldServerIsReplaced() {
    host.file(MANIFEST, DISABLED);
    host.process(1, "kube-apiserver", DISABLED);

    webhooks.enable(this::restartApiServer);

    assertThat(host.text(MANIFEST)).isEmpty();
    assertThat(waits).singleElement().asString().contains("still runs with " + DISABLED);
  }

  @Test
  void aResumedRunWaitsUntilTheServerThatCallsThemIsReplaced() {
    host.process(1, "kube-apiserver", "--enable-admission-plugins=NodeRestriction");

    webhooks.disable(this::restartApiServer);

    assertThat(waits).singleElement().asString().contains("still runs with --enable");
  }
}

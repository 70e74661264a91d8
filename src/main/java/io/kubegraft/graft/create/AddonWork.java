package io.kubegraft.graft.create;

import io.kubegraft.layout.LayoutFile;
import io.kubegraft.plan.step.CreateAction;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.Script;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/// Installs add-ons with the first control plane's own kubeadm, kubectl and Helm.
public record AddonWork(Host host) {
  private static final Duration LIMIT = Duration.ofMinutes(10);

  static Script script(String title, String call) {
    return Script.of(title, "graft/create/addons.sh").then(call);
  }

  public String kubeProxy(CreateAction.KubeProxy action) {
    return install(
        script("install kube-proxy", "kube_proxy")
            .with("config", LayoutFile.KUBEADM_CONFIG)
            .with("endpoint", action.endpoint()),
        "");
  }

  public String manifest(CreateAction.Manifest action) {
    return install(script("apply a manifest", "manifest"), action.text());
  }

  public String chart(CreateAction.Chart action) {
    return install(
        script("install a chart", "chart")
            .with("release", action.release())
            .with("namespace", action.namespace())
            .with("archive", action.archive()),
        action.values());
  }

  private String install(Script script, String input) {
    Output output =
        host.feed(
            script.text(), new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)), LIMIT);
    if (!output.ok()) {
      throw output.failure(host.name());
    }
    return "installed";
  }
}

package io.kubegraft.plan.reconfigure;

import io.kubegraft.cluster.node.Node;
import io.kubegraft.plan.settings.SettingsDiff.OfHost;
import io.kubegraft.settings.ApiServerRules;
import io.kubegraft.settings.Edit;
import io.kubegraft.settings.KubeletConfigz;
import io.kubegraft.settings.Subject;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Refuses `--kubelet-certificate-authority` while a kubelet signs its own serving certificate.
public final class KubeletCertificates {
  private KubeletCertificates() {}

  /// @param changing their kubelets change before any API server does
  /// @param live a node's effective configuration, which includes its flags; empty if unknown
  public static Optional<String> rejection(
      List<Node> nodes, List<OfHost> changing, Function<String, Optional<KubeletConfigz>> live) {
    if (changing.stream()
        .flatMap(host -> host.edits(Subject.API_SERVER).stream())
        .noneMatch(ApiServerRules::verifiesKubelets)) {
      return Optional.empty();
    }
    Set<String> signed = new HashSet<>();
    for (OfHost host : changing) {
      List<Edit> edits = host.edits(Subject.KUBELET);
      if (host.files().text(host.config().kubelet()).isPresent()
          && !new KubeletConfigz(host.files().with(edits.stream().map(Edit::to).toList()).kubelet())
              .isSelfSigned()) {
        signed.add(host.settings().host().nodeName());
      }
    }
    for (Node node : nodes) {
      if (node.ready().isHealthy()
          && !signed.contains(node.name())
          && live.apply(node.name()).filter(KubeletConfigz::isSelfSigned).isPresent()) {
        return Optional.of(
            "kubelet-certificate-authority would break kubectl logs, exec and port-forward, because the"
                + " kubelet of %s has a self-signed certificate; first set".formatted(node.name())
                + " `serverTLSBootstrap: true` in kubelet_config_extra_args, and approve the kubelets'"
                + " certificate requests");
      }
    }
    return Optional.empty();
  }
}

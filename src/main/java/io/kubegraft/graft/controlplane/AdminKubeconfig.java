package io.kubegraft.graft.controlplane;

import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.Optional;

/// Has kubeadm on a control plane sign a new administrator's kubeconfig. Nothing of it is stored on
/// the host, and the CA's key stays there.
public final class AdminKubeconfig {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private AdminKubeconfig() {}

  /// @param group the certificate's organization, which the cluster must bind to cluster-admin
  public static String issue(KubeApi api, Host host, String user, String group, Duration validity) {
    ClusterConfiguration cluster = ClusterConfiguration.of(api.configMaps().clusterConfiguration());
    return host.must(
        Script.of("sign a kubeconfig", "graft/controlplane/admin-kubeconfig.sh")
            .with("config", InitConfig.of(host, "kubegraft", cluster, Optional.empty()))
            .with("user", user)
            .with("group", group)
            .with("seconds", validity.toSeconds()),
        LIMIT);
  }
}

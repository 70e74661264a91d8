package io.kubegraft.plan.role;

import io.kubegraft.cluster.node.NodeModel.ModelFile;
import java.util.Set;

/// By which files a node shows that it has a local proxy for the API, and which.
public final class ProxyFiles {
  /// Kubespray's, and KubeKey's.
  private static final Set<String> HAPROXY =
      Set.of("/etc/haproxy/haproxy.cfg", "/etc/kubekey/haproxy/haproxy.cfg");

  private ProxyFiles() {}

  public static boolean isNginx(ModelFile file) {
    return file.path().equals("/etc/nginx/nginx.conf");
  }

  public static boolean isHaproxy(ModelFile file) {
    return HAPROXY.contains(file.path());
  }
}

package io.kubegraft.layout;

import io.kubegraft.release.ImageReference;
import io.kubegraft.release.Minor;
import io.kubegraft.release.Sites;
import io.kubegraft.release.Version;

/// The pinned images that kubegraft's own templates name.
final class Images {
  static final ImageReference NGINX = ImageReference.of("docker.io/library/nginx:1.28.2-alpine");
  static final ImageReference KUBE_VIP = ImageReference.of("ghcr.io/kube-vip/kube-vip:v1.0.3");
  static final ImageReference NODE_CACHE =
      ImageReference.of("registry.k8s.io/dns/k8s-dns-node-cache:1.25.0");

  private Images() {}

  /// The one that this version's kubeadm names.
  static ImageReference pause(Minor kubernetes) {
    int minor = kubernetes.minor();
    String tag = minor <= 30 ? "3.9" : minor <= 33 ? "3.10" : minor <= 35 ? "3.10.1" : "3.10.2";
    return new ImageReference(Sites.REGISTRY, "pause", tag);
  }

  static ImageReference coreDns(Version version) {
    return new ImageReference(Sites.REGISTRY, "coredns/coredns", version.toString());
  }
}

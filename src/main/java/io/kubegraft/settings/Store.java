package io.kubegraft.settings;

import java.util.List;
import java.util.stream.Stream;

/// A place that holds settings. Each is compared with the inventory on its own, so the next run
/// completes whichever an interrupted one has missed.
public enum Store {
  /// The files that a host's components read, and its Node.
  HOST("", ""),
  /// Kubespray's copy of kubeadm's configuration on a control plane.
  KUBEADM_FILE("", ""),
  KUBEADM_MAP("kubeadm-config", "ClusterConfiguration"),
  KUBELET_MAP("kubelet-config", "kubelet"),
  KUBE_PROXY_MAP("kube-proxy", "config.conf"),
  COREDNS_MAP("coredns", "Corefile"),
  NODE_CACHE_MAP("nodelocaldns", "Corefile");

  private final String configMap;
  private final String entry;

  Store(String configMap, String entry) {
    this.configMap = configMap;
    this.entry = entry;
  }

  public static List<Store> configMaps() {
    return Stream.of(values()).filter(Store::isConfigMap).toList();
  }

  public boolean isConfigMap() {
    return !configMap.isEmpty();
  }

  /// Its name in kube-system.
  public String configMap() {
    return configMap;
  }

  public String entry() {
    return entry;
  }

  public boolean holds(DesiredValue value) {
    Subject subject = value.subject();
    return switch (this) {
      case HOST ->
          subject != Subject.SANS && subject != Subject.KUBE_PROXY && subject != Subject.DNS;
      case KUBEADM_FILE -> KUBEADM_MAP.holds(value) || KUBE_PROXY_MAP.holds(value);
      case KUBEADM_MAP -> !subject.kubeadmSection().isEmpty() && !value.isFile();
      case KUBELET_MAP -> subject == Subject.KUBELET;
      case KUBE_PROXY_MAP -> subject == Subject.KUBE_PROXY;
      case COREDNS_MAP, NODE_CACHE_MAP -> subject == Subject.DNS;
    };
  }
}

package io.kubegraft.settings;

/// What a setting configures. Servers change in this order.
public enum Subject {
  SYSCTLS("kernel parameters", ""),
  MIRRORS("registry mirrors", ""),
  NODE("labels and taints", ""),
  ETCD("etcd", "etcd/local"),
  API_SERVER("kube-apiserver", "apiServer"),
  CONTROLLER_MANAGER("kube-controller-manager", "controllerManager"),
  SCHEDULER("kube-scheduler", "scheduler"),
  SANS("certificate names", "apiServer"),
  KUBELET("kubelet", ""),
  KUBE_PROXY("kube-proxy", ""),
  DNS("upstream DNS", "");

  private final String title;
  private final String kubeadmSection;

  Subject(String title, String kubeadmSection) {
    this.title = title;
    this.kubeadmSection = kubeadmSection;
  }

  /// For a component, the name of its binary.
  public String title() {
    return title;
  }

  /// Its path in the ClusterConfiguration; empty if it has none.
  String kubeadmSection() {
    return kubeadmSection;
  }

  /// Whether it is etcd or a static pod of the control plane.
  public boolean isServer() {
    return !kubeadmSection.isEmpty() && this != SANS;
  }

  public String manifest() {
    return "/etc/kubernetes/manifests/" + title + ".yaml";
  }
}

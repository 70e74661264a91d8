package io.kubegraft.inventory;

/// Where a [Setting] is stored, and which component must restart to read it.
public enum SettingPlace {
  RELEASE("Versions", "/usr/local/bin", "that component"),
  CLUSTER("Cluster", "kubeadm-config.yaml", "the control plane"),
  ENDPOINT("Control plane endpoint", "kubeadm-config.yaml", "kubelet, kube-proxy"),
  KUBE_VIP("kube-vip", "manifests/kube-vip.yml", "kube-vip"),
  API_SERVER("API server flags", "kubeadm-config.yaml", "kube-apiserver"),
  CONTROLLER_MANAGER("Controller manager flags", "kubeadm-config.yaml", "kube-controller-manager"),
  SCHEDULER("Scheduler flags", "kubeadm-config.yaml", "kube-scheduler"),
  ETCD("etcd", "/etc/etcd.env", "etcd"),
  KUBELET("Kubelet", "kubelet-config.yaml", "kubelet"),
  KUBELET_FLAGS("Kubelet flags", "kubelet.env", "kubelet"),
  NODE("Labels and taints", "the Node object", "nothing"),
  SYSCTL("Kernel parameters", "/etc/sysctl.d", "nothing"),
  KUBE_PROXY("kube-proxy", "ConfigMap kube-proxy", "kube-proxy"),
  CONTAINERD("containerd", "/etc/containerd", "containerd"),
  PROXY("HTTP proxy", "containerd.service.d/http-proxy.conf", "containerd"),
  NETWORK("Pod network", "its objects in the cluster", "its pods"),
  DNS("DNS", "ConfigMaps coredns and nodelocaldns", "their pods"),
  ADDON("Add-ons", "their objects or binaries", "nothing"),
  DOWNLOAD("Mirrors", "image names", "nothing");

  private final String title;
  private final String file;
  private final String restarts;

  SettingPlace(String title, String file, String restarts) {
    this.title = title;
    this.file = file;
    this.restarts = restarts;
  }

  public String title() {
    return title;
  }

  public String file() {
    return file;
  }

  public String restarts() {
    return restarts;
  }
}
